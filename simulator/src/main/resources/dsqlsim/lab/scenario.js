// The open scenario. The editor's text is its only state, and every change of that text is stored as a draft.
import {$} from './dom.js';
import {DRAFT, allDrafts, discardDraft, isExclusive, isLatest, markShown, saveDraft} from './drafts.js';
import {Editor} from './editor.js';
import {ask} from './engine.js';
import {editedName} from './origin.js';

export const editor = new Editor($('editor'));

/** The scenario before any edit, as origin.js describes it. */
export let opened = null;
let draft = null;
/** The address that shows the open scenario. The browser's address differs once the user has navigated. */
let address = '';
let lastEdit = Promise.resolve();
let pendingEdits = 0;

/** Pressing a button submits a typed value. That edit waits for the release, because it can move the button from under the pointer. */
let mouseReleased = Promise.resolve();
addEventListener('mousedown', () => mouseReleased = new Promise(resolve => {
  addEventListener('mouseup', resolve, {once: true});
  setTimeout(resolve, 3000); // A menu can swallow the release.
}));

export const isEdited = () => editor.text !== opened.text;

/** Returns the file that is run, linked and downloaded. An edited file has another name, so that no report names the original. */
export const file = () => isEdited() ? {path: editedName(opened.name) + '.yaml', text: editor.text} : {path: opened.path, text: opened.file};

/** Returns the latest draft of the open scenario, if the editor has no edits. */
export const restorable = () => !isEdited() && allDrafts().find(each => each.origin.split('?')[0] === opened.origin.split('?')[0]);

/** Shows the scenario of the current address, or a stored draft of it. */
export function load(scenario, stored = null) {
  [opened, draft, address] = [scenario, stored, location.hash];
  editor.text = draft?.text ?? opened.text;
  markShown(draft?.id);
}

/** Releases the draft when the page no longer shows the editor. */
export function leave() {
  draft = null;
  markShown();
}

/** Shows another draft of the open scenario, or none. The present draft stays stored, and the browser's Back button returns to it. */
export function switchTo(stored) {
  history.pushState(null, '', stored ? DRAFT + stored.id : opened.origin);
  load(opened, stored);
}

/** Resolves when the edits that controls have requested are in the text. Its value is the reason if the last one is refused. */
export const settled = () => pendingEdits ? lastEdit : undefined;

/** Submits a value that is still being typed into a parameter's field. The field keeps the focus. */
export function submitField() {
  const field = document.querySelector('.slider input:focus');
  field?.blur();
  field?.focus({preventScroll: true});
}

/** Lets the simulator edit the text, after all earlier edits. It takes the first choice that is valid, or else resolves to the reason. */
export function edit(name, ...choices) {
  const apply = async ([choice, ...others]) => {
    const before = editor.text;
    const {text, problem} = await ask(name, {...choice, path: file().path, text: before, original: opened.text});
    if (editor.text !== before) return apply(choices); // The user has typed meanwhile.
    if (problem) return others.length ? apply(others) : problem;
    editor.replace(text);
  };
  pendingEdits++;
  return lastEdit = lastEdit.then(() => mouseReleased).then(() => apply(choices)).catch(e => e.message).finally(() => pendingEdits--);
}

addEventListener('beforeunload', event => {
  submitField();
  if (pendingEdits) event.preventDefault();
});

/** Stores the text. Browsers ignore frequent changes of the address, so it changes only when a draft begins or ends. */
function store() {
  if (!isEdited() && isExclusive(draft)) discardDraft(draft);
  draft = isEdited() ? saveDraft(draft, {name: opened.name, origin: opened.origin, text: editor.text}) : null;
  markShown(draft?.id);
  const wanted = draft ? DRAFT + draft.id : opened.origin;
  if (location.hash !== address || wanted === address) return;
  history.replaceState(null, '', wanted);
  address = location.hash;
}

/** Stores the text again if another tab has discarded its draft, or has changed it while this tab had no mark. */
function keepStored() {
  if (draft && !isLatest(draft)) store();
  else markShown(draft?.id);
}

editor.onChange(store);
addEventListener('storage', keepStored);
addEventListener('pageshow', keepStored);
