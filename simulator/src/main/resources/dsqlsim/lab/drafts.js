// Edited scenarios in the browser's storage. Each draft has its own key, so it never replaces another of the same name.
import {$, make} from './dom.js';

const KEY = 'dsqlsim-draft-';
/** Each tab stores the id of the draft that it shows. Other tabs then leave that draft unchanged, even while the browser has frozen this one. */
const TAB = 'dsqlsim-tab-';
const RESET = 'dsqlsim-reset';
const newId = () => Math.random().toString(36).slice(2);
const ownTab = TAB + newId();
let shownId;
/** The start of a draft's address. */
export const DRAFT = '#draft=';

/** The drafts that the browser has refused, by key. Storage can be full, or forbidden in an embedded page. */
const unstored = new Map();

/**
 * Returns {id, name, origin, text, baseline, saved, splitFrom}, or null. `origin` is the address of the scenario that was edited.
 * `splitFrom` is the id of the draft that another tab kept when this one began.
 */
export const readDraft = id => unstored.get(KEY + id) ?? attempt(() => JSON.parse(localStorage.getItem(KEY + id)));

const storedKeys = () => attempt(() => Object.keys(localStorage)) ?? [];

/** Returns all drafts, the latest first. */
export function allDrafts() {
  const keys = new Set([...storedKeys(), ...unstored.keys()]);
  return [...keys].filter(key => key.startsWith(KEY)).map(key => readDraft(key.slice(KEY.length))).filter(Boolean).sort((a, b) => b.saved - a.saved);
}

/** Tells other tabs which draft this one shows; none without an id. */
export function markShown(id) {
  shownId = id;
  attempt(() => id ? localStorage.setItem(ownTab, id) : localStorage.removeItem(ownTab));
}

export const isLatest = draft => draft && readDraft(draft.id)?.text === draft.text;
const isShownElsewhere = ({id}) => storedKeys().some(key => key.startsWith(TAB) && key !== ownTab && localStorage.getItem(key) === id);

/** Returns true if no other tab has changed a draft or shows it. */
export const isExclusive = draft => isLatest(draft) && !isShownElsewhere(draft);

/** Stores and returns the next version of a draft. It becomes a new draft unless the `previous` version is exclusive. */
export function saveDraft(previous, content) {
  const identity = isExclusive(previous) ? {id: previous.id} : {id: newId(), splitFrom: previous ? readDraft(previous.id)?.id : undefined};
  const draft = {...content, ...identity, saved: Date.now()};
  unstored.set(KEY + draft.id, draft);
  store();
  return draft;
}

/** Remembers the draft that this tab has reset, also over a reload. */
export const rememberReset = draft => attempt(() => {
  sessionStorage.removeItem(RESET);
  if (draft) sessionStorage.setItem(RESET, JSON.stringify(draft));
});

/** Returns that draft as it was at the reset, or null if it has been discarded since. */
export function resetDraft() {
  const draft = attempt(() => JSON.parse(sessionStorage.getItem(RESET)));
  return draft && readDraft(draft.id) ? draft : null;
}

/** Stores each unstored draft that the browser accepts. */
function store() {
  unstored.forEach((draft, key) => attempt(() => {
    localStorage.setItem(key, JSON.stringify(draft));
    unstored.delete(key);
  }));
  $('unstored').hidden = !unstored.size;
}

/** Removes a draft, unless another tab has changed it. */
export function discardDraft(draft) {
  if (!isLatest(draft)) return;
  unstored.delete(KEY + draft.id);
  attempt(() => localStorage.removeItem(KEY + draft.id));
  store();
}

/** Lists the drafts on the start page. */
export function listDrafts() {
  const drafts = allDrafts().map(each => ({...each, lines: new Set(each.text.split('\n'))}));
  const rows = drafts.map(draft => make('li', [
    make('a', draft.name, '', {href: DRAFT + draft.id}),
    make('span', new Date(draft.saved).toLocaleString([], {dateStyle: 'medium', timeStyle: 'medium'}), 'hint'),
    make('button', 'Discard', '', {onclick: () => {
      const elsewhere = isShownElsewhere(draft) ? ' A tab that still shows them stores them again.' : '';
      if (confirm(`Discard your edits of ${draft.name}?${elsewhere}`)) discardDraft(draft);
      listDrafts();
    }}),
    make('code', distinguishing(draft, drafts.filter(each => each.name === draft.name))),
  ]));
  $('draft-list').replaceChildren(...rows);
  $('drafts').hidden = !rows.length;
}

/** Returns two lines that tell a draft from its namesakes: those that the fewest of them have. */
function distinguishing({lines}, namesakes) {
  const counted = [...lines].map(line => ({line: line.trim(), count: namesakes.filter(each => each.lines.has(line)).length}));
  return counted.filter(({line, count}) => line && count < namesakes.length).sort((a, b) => a.count - b.count)
    .slice(0, 2).map(({line}) => line.slice(0, 200)).join('\n');
}

function attempt(access) {
  try {
    return access();
  } catch {
    return null;
  }
}

// Another tab has changed a draft. An unstored version of it must not replace that change later. scenario.js keeps the shown draft.
addEventListener('storage', ({key}) => {
  const own = unstored.get(key);
  if (unstored.delete(key) && own.id !== shownId) saveDraft(null, own);
  listDrafts();
});
addEventListener('pagehide', () => markShown());
addEventListener('beforeunload', event => unstored.size && event.preventDefault());
