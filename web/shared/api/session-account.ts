// Tracks which user owns this tab. Every request names that user, so that nothing runs as another user who has since
// signed in from another tab.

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

/** Returns a value that identifies the browser's session and is shared by all tabs, or null if signed out. */
export function sessionMark(): string | null {
  const name = '__Host-hpcha_csrf=';
  const found = document.cookie.split('; ').find((pair) => pair.startsWith(name));
  return found === undefined ? null : decodeURIComponent(found.slice(name.length));
}
