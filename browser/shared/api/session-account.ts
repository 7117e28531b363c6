// Tracks which user owns this tab. Every request names that user, so that nothing runs as another user who has since
// signed in from another tab.

import {csrfStorageKey} from '../../../src/base/core/web/csrf-storage.ts';

let owner: string | null = null;

/** Sets the ID of the tab's owner. Null means that there is none yet. */
export function setTabOwner(id: string | null): void {
  owner = id;
}

/** The services refuse a request whose session belongs to another user (`account-changed`). */
export function accountHeaders(): Record<string, string> {
  return owner === null ? {} : {'X-Hpcha-Account': owner};
}

/** Adds the owner as a query parameter, for download links and WebSockets, which cannot send headers. */
export function withAccount(path: string): string {
  if (owner === null) return path;
  return `${path}${path.includes('?') ? '&' : '?'}${new URLSearchParams({'hpcha-account': owner})}`;
}

/** Returns the session's CSRF token, which also identifies the session for all tabs, or null if signed out. */
export function sessionMark(): string | null {
  const stored = window.localStorage.getItem(csrfStorageKey);
  return stored === '' ? null : stored;
}

let ownMark: string | null = null;

/** The last token that this tab received itself, by a sign-in or a renewal. */
export function ownSessionMark(): string | null {
  return ownMark;
}

export function storeSessionMark(csrf: string | null): void {
  ownMark = csrf ?? ownMark;
  window.localStorage.setItem(csrfStorageKey, csrf ?? '');
}
