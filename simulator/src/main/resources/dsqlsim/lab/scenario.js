// The open scenario. The editor's text is its only state, and every change of that text is stored as a draft.
import {$} from './dom.js';
import {DRAFT, allDrafts, discardDraft, isExclusive, isLatest, markShown, readDraft, rememberReset, resetDraft, saveDraft} from './drafts.js';
import {Editor} from './editor.js';
import {ask} from './engine.js';
import {editedName} from './origin.js';

export const editor = new Editor($('editor'));

/** The scenario before any edit, as origin.js describes it. */
export let opened = null;
let draft = null;
/**
 * The text whose parameters an emptied field restores; undefined before the first edit by a control. It is the opened text. If that has
 * errors, it is the user's corrected text as that edit found it.
 */
export let baseline;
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

/** Returns the draft of the open scenario that this tab has reset, or else its latest one, if the editor has no edits. */
export const restorable = () => !isEdited() && [resetDraft(), ...allDrafts()].find(each => each?.origin.split('?')[0] === opened.origin.split('?')[0]);

/** Shows the scenario of the current address, or a stored draft of it. */
export function load(scenario, stored = null) {
  [opened, draft, address, baseline] = [scenario, stored, location.hash, stored?.baseline];
  $('split').hidden = true;
  editor.text = draft?.text ?? opened.text;
  markShown(draft?.id);
}

/** Releases the draft when the page no longer shows the editor. */
export function leave() {
  draft = null;
  markShown();
}

/** Shows another draft of the open scenario, or none. The present draft stays stored, and the browser's Back button returns to it. */
function switchTo(stored) {
  history.pushState(null, '', stored ? DRAFT + stored.id : opened.origin);
  load(opened, stored);
}

export function reset() {
  rememberReset(draft);
  switchTo(null);
}

export function restore() {
  switchTo(restorable() || null);
  rememberReset(null);
  keepStored(); // Another tab can have continued the draft since the reset.
}

/** Resolves when the edits that controls have requested are in the text. Its value is the reason if the last one is refused. */
export const settled = () => pendingEdits ? lastEdit : undefined;

/** Submits a value that is still being typed into a parameter's field. The field keeps the focus. */
export function submitField() {
  const field = document.querySelector('.slider input:focus');
  field?.blur();
  field?.focus({preventScroll: true});
}

const isValid = async text => (await ask('check', {path: opened.path, text, original: text})).ok;

/** Lets the simulator edit the text, after all earlier edits. It takes the first choice that is valid, or else resolves to the reason. */
export function edit(name, ...choices) {
  const apply = async ([choice, ...others]) => {
    const before = editor.text;
    const original = baseline ?? (!isEdited() || await isValid(opened.text) ? opened.text : before);
    const {text, problem} = await ask(name, {...choice, path: file().path, text: before, original});
    if (editor.text !== before) return apply(choices); // The user has typed meanwhile.
    if (problem) return others.length ? apply(others) : problem;
    baseline = original;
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
  const content = {name: opened.name, origin: opened.origin, text: editor.text, baseline: baseline === opened.text ? undefined : baseline};
  const before = draft;
  draft = isEdited() ? saveDraft(draft, content) : null;
  if (before && draft?.splitFrom === before.id) $('split').hidden = false;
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
addEventListener('storage', ({key, oldValue}) => {
  if (draft && !oldValue && readDraft(key?.split('-').pop())?.splitFrom === draft.id) $('split').hidden = false;
});
addEventListener('pageshow', keepStored);
