// Installs Chromium before the test files start in parallel, because only one apt can run at a time.

import {headlessShellPath} from './open-browser.ts';

export function setup(): void {
  if (headlessShellPath() === undefined && process.getuid?.() === 0)
    throw new Error('chromium-headless-shell could not be installed with apt-get.');
}
