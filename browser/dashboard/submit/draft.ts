// Keeps the submit form's draft in this tab across reloads and sign-ins. It is cleared before another user sees the
// tab.

const key = 'hpcha:submission';

export type Draft = {
  readonly script: string;
  /** The values of the other fields, by name. */
  readonly fields: Readonly<Record<string, string>>;
};

const example = `#!/bin/bash
#SBATCH --time=10

hostname
date
`;

export function readDraft(): Draft {
  const kept = window.sessionStorage.getItem(key);
  return kept === null ? {script: example, fields: {}} : JSON.parse(kept);
}

export function writeDraft(draft: Draft): void {
  try {
    window.sessionStorage.setItem(key, JSON.stringify(draft));
  } catch {
    // A large script exceeds the 5 MB storage quota. The page still holds it in memory.
    window.sessionStorage.removeItem(key);
  }
}
