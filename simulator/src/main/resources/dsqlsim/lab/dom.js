// Helpers for building the page. All text is set as text, never as HTML.

export const $ = id => document.getElementById(id);

export const make = (name, text = '', className = '') => Object.assign(document.createElement(name), {textContent: text, className});

/** Splits a text into nodes so that hyphenated names, such as regions, do not wrap. */
export const unbroken = text => text.split(/(\w+(?:-\w+)+)/).map((each, i) => i % 2 ? make('span', each, 'whole-name') : each);
