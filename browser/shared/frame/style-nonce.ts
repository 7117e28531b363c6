// Provides the CSP nonce that allows components to insert style elements.

declare global {
  // The get-nonce package reads this for the scroll lock of dialogs.
  var __webpack_nonce__: string | undefined;
}

const found = document.querySelector<HTMLElement>('meta[property="csp-nonce"]')?.nonce ?? '';
globalThis.__webpack_nonce__ = found;

export function styleNonce(): string {
  return found;
}
