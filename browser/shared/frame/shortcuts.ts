// Handles the keyboard shortcuts: `g` followed by a letter, `/`, `?` and Shift-D. They are disabled while typing.

import {useEffect, useRef} from 'react';
import type {PageEntry} from './page-entry.ts';
import {pressedKey} from './pressed-key.ts';

type Shortcuts = {
  readonly pages: readonly PageEntry[];
  readonly go: (path: string) => void;
  readonly showKeys: () => void;
  readonly toggleScheme: () => void;
};

/** How long after `g` the second key is accepted. */
const pairMs = 1500;

export function useShortcuts(shortcuts: Shortcuts): void {
  const latest = useRef(shortcuts);
  latest.current = shortcuts;
  useEffect(() => {
    let gAt = Number.NEGATIVE_INFINITY;
    const press = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || isTyping(event.target)) return;
      const {pages, go, showKeys, toggleScheme} = latest.current;
      const pressed = pressedKey(event);
      const now = performance.now();
      const page = now - gAt < pairMs ? pages.find(({key}) => key === pressed) : undefined;
      gAt = pressed === 'g' ? now : Number.NEGATIVE_INFINITY;
      if (page !== undefined) go(page.word);
      else if (pressed === '?') showKeys();
      else if (pressed === 'D') toggleScheme();
      else if (pressed !== '/' || !focusFilter()) return;
      event.preventDefault();
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, []);
}

function isTyping(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  // Shortcuts are also disabled while a dialog is open.
  if (document.querySelector('[role="dialog"]') !== null) return true;
  return target.isContentEditable || ['INPUT', 'TEXTAREA', 'SELECT'].includes(target.tagName);
}

/** Returns whether the page has a filter field. */
function focusFilter(): boolean {
  const filter = document.querySelector<HTMLInputElement>('input[data-filter]');
  filter?.focus();
  return filter !== null;
}
