// Sanitises text from a host. It removes everything that could control a terminal, break a layout or mislead a reader.

/**
 * Matches escape sequences with their payload: OSC, DCS, SOS, PM and APC up to BEL or ST (ECMA-48 §8.3; OSC 52 writes
 * to the clipboard), CSI up to its final byte, and two-character escapes. Both 7-bit and 8-bit (C1) introducers match.
 * An unterminated string ends at the end of its line, so that it cannot swallow the rest of the text.
 */
const escapeSequences = new RegExp(
  [
    '(?:\\x1b[\\]PX^_]|[\\x9d\\x90\\x98\\x9e\\x9f])[^\\x07\\x1b\\x9c\\n]*(?:\\x07|\\x1b\\\\|\\x9c)?',
    '(?:\\x1b\\[|\\x9b)[\\x30-\\x3f]*[\\x20-\\x2f]*[\\x40-\\x7e]?',
    '\\x1b[\\x20-\\x2f]*[\\x30-\\x7e]?',
  ].join('|'),
  'g',
);

/**
 * Matches the single characters to remove:
 * - C0 controls except newline and tab, DEL, and C1 controls;
 * - characters that reorder or hide text: bidi controls, zero-width space, word joiner, invisible operators, BOM,
 *   interlinear marks, tags, and line and paragraph separators;
 * - U+FFFD, which invalid UTF-8 decodes to, and unpaired surrogates.
 */
const forbidden =
  /[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffd\u{e0000}-\u{e007f}]|\p{Surrogate}/gu;

const suspicious =
  /[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffd\u{e0000}-\u{e007f}]|\p{Surrogate}/u;

/**
 * Makes untrusted text safe to display, log and evaluate. It removes escape sequences, control characters other than
 * newline and tab, bidi overrides and invalid UTF-8. Carriage returns are removed rather than turned into newlines, so
 * that a job name cannot forge a line. The function is idempotent.
 */
export function cleanText(text: string): string {
  if (!suspicious.test(text)) return text;
  return text.replace(escapeSequences, '').replace(forbidden, '');
}
