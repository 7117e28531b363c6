// Removes secret values from text before it reaches a log or a screen. This is the last line of defence against leaks.

import {revisionSecretPrefix} from '../../../base/core/revisions.ts';
import {revealContent, type SecretValues} from '../../../base/core/secret.ts';

export type Redact = (text: string) => string;

/**
 * Redacting shorter values would mask ordinary words. Configuration validation rejects such passwords where it matters.
 */
const minSecretLength = 4;

/** Returns a function that replaces every known secret, in plain or hashed form, with •••. */
export function createRedactor(values: SecretValues): Redact {
  const needles = new Set<string>();
  for (const name of values.keys()) {
    // A revision is only ever sent to stdin, and is too large to search every line of a run log for it.
    if (name.startsWith(revisionSecretPrefix)) continue;
    for (const form of ['plain', 'mysql-native', 'sha256'] as const) {
      const needle = revealContent([{secret: name, form}], values).trim();
      if (needle.length >= minSecretLength) needles.add(needle);
    }
  }
  // The longest values come first, so that a secret that contains another one is masked completely.
  const ordered = [...needles].sort((a, b) => b.length - a.length);
  return (text) => ordered.reduce((masked, needle) => masked.replaceAll(needle, '•••'), text);
}
