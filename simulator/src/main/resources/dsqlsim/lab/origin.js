// Finds the scenario that an address opens: {name, group, question, path, text, file, origin, bundled, cell, fix}.
// `text` is for the editor. `file` is what runs while that is unedited, and can also have a line for editors on a disk.
import {course} from './course.js';
import {ask} from './engine.js';
import {unpack} from './link.js';
import {examples} from './own.js';

/** The name of an opened file keeps its extension, so it never equals the name of a bundled scenario. */
export const EXTENSION = /\.(ya?ml|json)$/i;

export const editedName = name => name.replace(EXTENSION, '').replace(/-edited$/, '') + '-edited';

/** The question that a text asks, if it has one on a line of its own. */
export const questionOf = text => /^question: ?(.{1,400})/m.exec(text)?.[1].trim().replace(/^(["'])(.*)\1$/, '$2');

/** Resolves to the content of an address, with its `scenario`, and a `problem` if its overrides are refused. Fails if it has none. */
export async function resolve(origin, gallery) {
  const link = await unpack(origin.slice(1));
  const bundled = [...gallery, ...course(gallery), ...examples].find(each => each.name === link.name);
  const given = link.text ?? bundled.text;
  if (link.text === undefined && !link.overrides.length) return {...link, scenario: {...bundled, origin, bundled: true}};

  const name = bundled || link.overrides.length ? editedName(link.name) : link.name;
  const isFile = EXTENSION.test(name);
  const path = isFile ? name : name + '.yaml';
  const overridden = link.overrides.length ? await ask('override', {path, text: given, overrides: link.overrides}).catch(e => ({problem: e.message})) : {};
  // A text area turns every line break into \n, which must not count as an edit.
  const text = (overridden.text ?? given).replace(/\r\n?/g, '\n');
  const scenario = {name, group: isFile ? 'File' : 'From a link', question: questionOf(text) ?? name, path, text, file: text, origin, cell: link.cell, fix: link.fix};
  return {...link, scenario, problem: overridden.problem};
}
