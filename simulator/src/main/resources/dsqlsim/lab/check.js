// Shows what follows from the scenario's text alone: its heading, its problems and the values of its parameters.
import {$, make, notify, unbroken} from './dom.js';
import {ask} from './engine.js';
import {questionOf} from './origin.js';
import {baseline, editor, file, isEdited, opened, restorable} from './scenario.js';
import {showValues} from './sliders.js';
import {clearErrorStatus} from './work.js';

const CHECK_AFTER_MS = 250;
let timer;

/** Resolves to true if the text is valid. */
export async function check() {
  clearTimeout(timer);
  const title = opened.introductory ? opened.group : `${opened.group}: ${opened.name}`;
  $('group').textContent = isEdited() ? title + ' (edited)' : title;
  $('reset').hidden = !isEdited();
  $('restore').hidden = !restorable();
  notify('cell', !isEdited() && opened.cell && `This is the worst run of an assessment's cell: ${opened.cell}. `
    + 'Its figures can differ from the cell\'s, because it has the full load and the assessment can use a scale model. '
    + 'Its verdict can differ, because the cell judges many runs and the plausible values of unpublished parameters.');
  notify('fix', !isEdited() && opened.fix && `This scenario has an assessment's fix: ${opened.fix}. Assess tests it with the standard failures.`);
  const untitled = questionOf(opened.text) ? file().path : opened.question; // A deleted question no longer applies.
  const question = isEdited() ? questionOf(editor.text) ?? untitled : opened.question;
  $('question').replaceChildren(...unbroken(question));
  if (!$('bench').hidden) document.title = question;

  const {text} = editor;
  const found = await ask('check', {path: file().path, text, original: baseline ?? opened.text});
  if (text !== editor.text) return found.ok; // A later check shows the new text.
  editor.mark(found.problems.filter(each => each.line > 0));
  $('problems').replaceChildren(...found.problems.map(({file, line, column, message}) =>
    make('li', line ? make('button', `Line ${line}: ${message}`, '', {onclick: () => editor.go(line, column)}) : `${file}: ${message}`)));
  showValues(found);
  if (found.ok) clearErrorStatus();
  return found.ok;
}

export const recheck = () => check().catch(e => $('state').textContent = e.message);

editor.onChange(() => {
  clearTimeout(timer);
  timer = setTimeout(recheck, CHECK_AFTER_MS);
});

// Another tab can store or discard a draft of this scenario.
addEventListener('storage', () => {
  if (opened) $('restore').hidden = !restorable();
});
