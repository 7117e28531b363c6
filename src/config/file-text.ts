// Turns the bytes of a file into text that the YAML parser accepts: encodings, line endings and unusual spaces. Line
// numbers are preserved.

export type FileText = {
  readonly text: string;
  /**
   * `cp949`, the code page of Korean Windows, was concluded from the bytes: whoever uses values from it should say so.
   * `unknown`: letters outside of ASCII became U+FFFD. Neither matters where they stand in comments only.
   */
  readonly encoding: 'utf-8' | 'utf-16' | 'cp949' | 'unknown';
};

export function decodeFile(bytes: Uint8Array): FileText {
  const utf16 = utf16Of(bytes);
  const found =
    (utf16 === undefined ? undefined : decoded(bytes, utf16, 'utf-16')) ??
    decoded(bytes, 'utf-8', 'utf-8') ??
    // The WHATWG's "euc-kr" is windows-949, of which EUC-KR is a part.
    decoded(bytes, 'euc-kr', 'cp949');
  return found ?? {text: new TextDecoder('utf-8').decode(bytes), encoding: 'unknown'};
}

function decoded(bytes: Uint8Array, label: string, encoding: FileText['encoding']): FileText | undefined {
  try {
    return {text: new TextDecoder(label, {fatal: true}).decode(bytes), encoding};
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** By its mark, or without one by the zero beside each ASCII letter: no text of another encoding has zeros. */
function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (bytes.length % 2 !== 0 || bytes.length === 0) return undefined;
  if (second === 0 && first !== 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : undefined;
}

/** Blanks that look like one and are none to YAML: from web pages, chat windows and word processors. */
const blanks = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
const invisible = '\\u200b\\u2060\\ufeff';
const invisibles = new RegExp(`[${invisible}]`, 'g');
const leading = new RegExp(`^[ ${blanks}${invisible}]+`);
const trailing = new RegExp(`[ \\t${blanks}${invisible}]+$`);
const besideSigns = new RegExp(`(?<=[:,{[])[ ${blanks}]+|[ ${blanks}]+(?=[#,}\\]])`, 'g');
const quoted = /("(?:[^"\\]|\\.)*"|'[^']*')/;
const afterDash = new RegExp(`^([ ]*-)[ ${blanks}]+`);
const fence = /^\s*(```|~~~)\s*[\w-]*\s*$/;

/**
 * The same text as YAML wants it. Only blanks around keys and values change, never those within a value.
 * A pair of three backquotes around the whole, as chat windows copy them, becomes two empty lines.
 */
export function yamlText(given: string): string {
  const lines = given.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);
  const filled = lines.flatMap((line, index) => (line.trim() === '' ? [] : [index]));
  const [first, last] = [filled[0], filled.at(-1)];
  const fenced = first !== undefined && last !== undefined && first !== last;
  const isFence = (index: number | undefined): boolean => fence.test(lines[index ?? -1] ?? '');
  const around = fenced && isFence(first) && isFence(last) ? [first, last] : [];
  return lines.map((line, index) => (around.includes(index) ? '' : plainBlanks(line))).join('\n');
}

function plainBlanks(line: string): string {
  // Nearly every line: nothing to do.
  if (!/[^\x20-\x7e]|\s$/.test(line)) return line;
  const plain = line
    .replace(trailing, '')
    .replace(leading, (run) => ' '.repeat(run.replace(invisibles, '').length))
    .replace(afterDash, (run, dash: string) => dash + ' '.repeat(run.length - dash.length));
  // Every second piece stands in quotation marks.
  return plain
    .split(quoted)
    .map((piece, index) => (index % 2 === 1 ? piece : piece.replace(besideSigns, (run) => ' '.repeat(run.length))))
    .join('');
}

/** The text without a byte order mark, and with the line ends of Unix. */
export function unixText(bytes: Uint8Array): string {
  return decodeFile(bytes)
    .text.replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
}
