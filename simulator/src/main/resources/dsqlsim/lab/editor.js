// The text of an experiment: a plain text field with colours below it, line numbers beside it, marks where something is wrong, and what the
// language has to say where the cursor is.
import {$, make} from './dom.js';
import {ask} from './engine.js';
import {contextAt, explanation, suggestions} from './language.js';
import {LINES_MAX} from './link.js';
import {undoable} from './undo.js';

/** Longer texts are plain, without colours and numbers: a browser would stand still while it lays them out. */
const COLOURED_MAX = 100_000;
/** Nor have longer lines. */
const LINE_MAX = 2_000;
const OFFERED_MAX = 60;
const TOKEN = /((?<=^|\s)#.*$)|("(?:[^"\\]|\\.)*"|'(?:[^']|'')*')|([\w.-]+(?=:(?:\s|$)))|((?<![\w.-])-?\d+(?:\.\d+)?[\w%/]*)/g;
const KINDS = ['', 'comment', 'string', 'key', 'number'];

export class Editor {
  #root; #field; #paint; #numbers; #forgetEdits; #language; #list = $('suggestions'); #offered = []; #chosen = 0; #offeredAt = 0;

  constructor(root) {
    this.#root = root;
    this.#field = root.querySelector('textarea');
    this.#paint = root.querySelector('pre');
    this.#numbers = root.querySelector('.lines');
    this.#forgetEdits = undoable(this.#field);
    this.#field.addEventListener('focus', async () => {
      this.#language ??= await Promise.all([ask('schema'), ask('regions')]).then(([schema, {regions}]) => ({schema, places: regions}), () => null);
      this.#explain();
    });
    this.onChange(event => {
      this.mark([]);
      if (event.isTrusted) this.#offer(false);
      else this.#close();
    });
    for (const each of ['keydown', 'keyup', 'pointerup']) this.#field.addEventListener(each, () => this.#field.selectionStart === this.#offeredAt || this.#close());
    for (const each of ['keyup', 'pointerup']) this.#field.addEventListener(each, () => this.#explain());
    this.#field.addEventListener('blur', () => this.#close());
    this.#field.addEventListener('keydown', event => this.#onKey(event));
  }

  get text() {
    return this.#field.value;
  }

  /** Loads another text. That is not a change, and cannot be undone. */
  set text(text) {
    this.#field.value = text;
    this.#forgetEdits();
    this.#root.scrollTo(0, 0);
    $('explained').textContent = '';
    this.#close();
    this.mark([]);
  }

  /** Changes the text as if the user had typed it. */
  replace(text) {
    const cursor = this.#field.selectionStart;
    this.#field.value = text;
    this.#field.setSelectionRange(cursor, cursor);
    this.#field.dispatchEvent(new Event('input'));
  }

  onChange(listener) {
    this.#field.addEventListener('input', listener);
  }

  /** Marks {line, column, message}. */
  mark(problems) {
    this.#field.setAttribute('aria-invalid', problems.length > 0);
    this.#show(problems);
  }

  /** Puts the cursor at a place; lines and columns count from 1. */
  go(line, column) {
    const before = this.text.split('\n').slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
    this.#field.focus({preventScroll: true});
    this.#field.setSelectionRange(before + column - 1, before + column - 1);
    const row = this.#numbers.children[line - 1];
    if (row) this.#root.scrollTo({top: row.offsetTop - this.#root.clientHeight / 3});
  }

  /** A new line begins where the one before does. Tab leaves the field, as everywhere. */
  #onKey(event) {
    if (event.key === ' ' && event.ctrlKey) {
      event.preventDefault();
      return this.#offer(true);
    }
    if (event.ctrlKey || event.metaKey || event.isComposing) return;
    if (this.#offered.length) {
      const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
      if (step) {
        event.preventDefault();
        return this.#choose((this.#chosen + step + this.#offered.length) % this.#offered.length);
      }
      if (event.key === 'Enter') {
        event.preventDefault();
        return this.#take(this.#offered[this.#chosen]);
      }
      if (event.key === 'Escape') {
        event.preventDefault();
        return this.#close();
      }
    }
    if (event.key !== 'Enter') return;
    const before = this.text.slice(0, this.#field.selectionStart);
    const indent = /[ ]*(?:- )?/.exec(before.slice(before.lastIndexOf('\n') + 1))[0].replace('-', ' ');
    event.preventDefault();
    document.execCommand('insertText', false, '\n' + indent);
  }

  // ---- what the language has to say

  #explain() {
    if (!this.#language || document.activeElement !== this.#field || this.text.length > COLOURED_MAX) return;
    const found = explanation(this.#language.schema, this.text, this.#field.selectionStart);
    $('explained').textContent = found ? `${found.name}: ${found.about}` : '';
  }

  /** Offers what may stand here: while a word is written, or when it is asked for. */
  #offer(asked) {
    this.#close();
    const cursor = this.#offeredAt = this.#field.selectionStart;
    const word = /[\w.-]*$/.exec(this.text.slice(0, cursor))[0];
    if (!this.#language || !word && !asked || this.text.length > COLOURED_MAX) return;
    this.#offered = suggestions(this.#language.schema, this.text, cursor, this.#language.places).slice(0, OFFERED_MAX);
    if (!this.#offered.length) return;
    this.#list.replaceChildren(...this.#offered.map((each, i) => make('li', [each.name, make('span', each.about)], '', {
      id: 'suggestion-' + i,
      role: 'option',
      onpointerdown: event => {
        event.preventDefault(); // The field keeps the focus.
        this.#take(each);
      },
    })));
    this.#place(cursor - word.length);
    this.#list.hidden = false;
    this.#choose(0);
  }

  /** Below the word. */
  #place(start) {
    const before = this.text.slice(0, start).split('\n');
    const style = getComputedStyle(this.#paint);
    const pen = document.createElement('canvas').getContext('2d');
    pen.font = style.font;
    const paper = this.#paint.getBoundingClientRect();
    const around = this.#list.offsetParent?.getBoundingClientRect() ?? this.#list.parentElement.getBoundingClientRect();
    const left = paper.x - around.x + parseFloat(style.paddingLeft) + pen.measureText(before.at(-1)).width;
    this.#list.style.left = Math.max(0, Math.min(left, around.width - 300)) + 'px';
    this.#list.style.top = paper.y - around.y + parseFloat(style.paddingTop) + before.length * parseFloat(style.lineHeight) + 'px';
  }

  #choose(number) {
    this.#chosen = number;
    [...this.#list.children].forEach((each, i) => each.setAttribute('aria-selected', i === number));
    this.#list.children[number].scrollIntoView({block: 'nearest'});
    this.#field.setAttribute('aria-activedescendant', 'suggestion-' + number);
  }

  #close() {
    this.#offered = [];
    this.#list.hidden = true;
    this.#field.removeAttribute('aria-activedescendant');
  }

  #take({name}) {
    const cursor = this.#field.selectionStart;
    const {word, key} = contextAt(this.text, cursor);
    this.#field.setSelectionRange(cursor - word.length, cursor);
    document.execCommand('insertText', false, key ? name + ': ' : name);
    this.#close();
  }

  #show(problems) {
    const all = this.text.split('\n');
    const lines = this.#root.classList.toggle('plain', this.text.length > COLOURED_MAX || all.length > LINES_MAX) ? [] : all;
    const wrong = new Map(problems.map(each => [each.line, each]));
    this.#numbers.replaceChildren(...lines.map((_, i) => {
      const at = wrong.get(i + 1);
      return at ? make('div', i + 1, 'wrong', {title: at.message}) : make('div', i + 1);
    }));
    const painted = new DocumentFragment();
    lines.forEach((line, i) => {
      const at = wrong.get(i + 1);
      if (at) painted.append(...colours(line.slice(0, at.column - 1)), make('mark', line.slice(at.column - 1) || ' '), '\n');
      else painted.append(...colours(line), '\n');
    });
    this.#paint.replaceChildren(painted);
  }
}

function colours(line) {
  if (line.length > LINE_MAX) return [line];
  const parts = [];
  let end = 0;
  for (const found of line.matchAll(TOKEN)) {
    const kind = KINDS[found.findIndex((each, i) => i > 0 && each !== undefined)];
    parts.push(line.slice(end, found.index), make('span', found[0], kind));
    end = found.index + found[0].length;
  }
  return [...parts, line.slice(end)];
}
