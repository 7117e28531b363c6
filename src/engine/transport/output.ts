// Decodes and sanitises the output of a command.

import {cleanText} from '../../base/core/clean-text.ts';

/** Decodes and sanitises bytes from a host. Invalid UTF-8 is dropped. */
export function cleanBytes(bytes: Uint8Array): string {
  return cleanText(new TextDecoder('utf-8', {fatal: false, ignoreBOM: true}).decode(bytes));
}
