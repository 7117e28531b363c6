// Ties a tab's stored data to one user, and clears it before another user sees the tab.

import {setTabOwner} from '../api/session-account.ts';

const key = 'hpcha:account';

/** Returns false if the tab still holds another user's data, in which case it must be reset. */
export function claimTab(id: string): boolean {
  const before = window.sessionStorage.getItem(key);
  if (before !== null && before !== id) return false;
  window.sessionStorage.setItem(key, id);
  setTabOwner(id);
  return true;
}

/** Discards this document with its responses, forms, uploads and stored data, and loads the URL afresh. */
export function resetTab(href: string): void {
  window.sessionStorage.clear();
  // A running upload would otherwise make the browser ask for confirmation.
  window.addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), {capture: true});
  window.location.replace(href);
}
