// The one long request that is in progress, with its progress bar and its Cancel button.
import {check} from './check.js';
import {$} from './dom.js';
import {ask} from './engine.js';
import {editor, file, isEdited, opened, settled} from './scenario.js';

/** Time limit for a run that an address starts, because a link can contain any scenario. */
const UNASKED_MAX_MS = 60_000;

let running = null;
/** True while the status says that the scenario has errors. */
let showsErrors = false;

/** Ends the request in progress, and shows a status. */
export function finish(status = '') {
  clearTimeout(running?.limit);
  running?.abort();
  running?.watcher?.stop();
  running = null;
  showsErrors = false;
  $('cancel').hidden = $('progress').hidden = true;
  $('state').textContent = status;
}

/** Cancels the request in progress if it has this name. */
export const cancel = name => running?.name === name && finish('Cancelled.');

/** Clears the status if it reports errors of the scenario. */
export const clearErrorStatus = () => showsErrors && finish();

/** Returns true if the user has asked for something that starts after the pending edits. */
export const isWaiting = () => running && !running.request && running.name !== 'diff';

/**
 * Asks the simulator about the scenario. Resolves to the answer with its `request`, or to undefined if it fails or is replaced.
 * A run that an address started (`unasked`) has a time limit. A `watcher` has `begin(request)`, `event(partial)`, and `stop()` for a request without an answer.
 */
export async function work(name, options = {}, {unasked = false, watcher} = {}) {
  const what = JSON.stringify([name, options, editor.text]);
  if (running?.what === what) {
    clearTimeout(running.limit);
    return; // The first caller gets the answer.
  }
  if (running?.name === 'assess' && !confirm('This stops the assessment that is running. Continue?')) return;
  finish();
  const own = running = Object.assign(new AbortController(), {name, what, unasked, watcher});
  if (unasked && (isEdited() || !opened.bundled)) {
    own.limit = setTimeout(() => finish('Stopped after one minute, because this run started by itself. Press Run to run it to the end.'), UNASKED_MAX_MS);
  }
  $('progress').value = 0;
  $('cancel').hidden = $('progress').hidden = false;
  try {
    if (await settled()) throw new Error('Nothing ran, because the last change was not applied.');
    const request = own.request = {...file(), ...options};
    const isValid = await check();
    if (own !== running) return;
    if (!isValid) {
      finish('The scenario has errors. They are listed below the editor.');
      showsErrors = true;
      return;
    }
    watcher?.begin?.(request);
    const progress = share => {
      if (share !== own.share) $('progress').value = own.share = share; // The server repeats its last share.
    };
    const answer = await ask(name, request, progress, own, watcher?.event);
    if (own !== running) return;
    own.watcher = null;
    finish('Done.');
    return {...answer, request};
  } catch (e) {
    if (own === running) finish(e.message);
  }
}

$('cancel').onclick = () => finish('Cancelled.');
editor.onChange(() => running?.unasked && finish('The automatic run stopped, because the scenario changed.'));
