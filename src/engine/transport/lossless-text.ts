// Converts file content between bytes and text without losing bytes that are not UTF-8.

import {Buffer, isUtf8} from 'node:buffer';

/**
 * Decodes bytes losslessly. In a line that is not UTF-8, such as a comment in CP949, each high byte becomes an unpaired
 * surrogate. `bytesOfText` restores the original bytes.
 */
export function textOfBytes(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  const lines = bytes
    .toString('latin1')
    .split('\n')
    .map((line) => {
      const raw = Buffer.from(line, 'latin1');
      return isUtf8(raw)
        ? raw.toString('utf8')
        : line.replaceAll(/[\x80-\xff]/g, (char) => String.fromCharCode(0xdc00 + char.charCodeAt(0)));
    });
  return lines.join('\n');
}

export function bytesOfText(text: string): Buffer {
  return Buffer.concat(
    text.split(/([\udc80-\udcff]+)/u).map((piece, index) => Buffer.from(piece, index % 2 === 0 ? 'utf8' : 'latin1')),
  );
}
