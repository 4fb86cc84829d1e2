// The last edited text of each scenario, for as long as the tab is open.

const KEY = 'dsqlsim-drafts';

/** By scenario name: {text, overrides, behind}. `behind` is the page's URL fragment while that lacks the last keystrokes. */
export const drafts = new Map(stored(() => JSON.parse(sessionStorage.getItem(KEY))));

/** Stores a draft, or removes it if it is null. */
export function keep(name, draft) {
  if (draft) drafts.set(name, draft);
  else drafts.delete(name);
  stored(() => sessionStorage.setItem(KEY, JSON.stringify([...drafts])));
}

/** Storage can be full, or forbidden in an embedded page. Only the address then survives a reload. */
function stored(access) {
  try {
    return access();
  } catch {
    return null;
  }
}
