// Turns the bytes of a file into text that the YAML parser accepts: encodings, line endings and unusual spaces. Line
// numbers are preserved.

export type FileText = {
  readonly text: string;
  /**
   * `cp949` (Korean Windows) is a guess from the bytes, so the caller should warn about it. `unknown` means that
   * non-ASCII characters became U+FFFD. Neither matters if such characters occur only in comments.
   */
  readonly encoding: 'utf-8' | 'utf-16' | 'cp949' | 'unknown';
};

export function decodeFile(bytes: Uint8Array): FileText {
  const utf16 = detectUtf16(bytes);
  const found =
    (utf16 === undefined ? undefined : decoded(bytes, utf16, 'utf-16')) ??
    decoded(bytes, 'utf-8', 'utf-8') ??
    // The WHATWG label "euc-kr" selects windows-949, a superset of EUC-KR.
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

/**
 * Detects UTF-16 by its byte order mark, or by the zero byte next to an ASCII character, which no other encoding has.
 */
function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (bytes.length % 2 !== 0 || bytes.length === 0) return undefined;
  if (second === 0 && first !== 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : undefined;
}

/**
 * Characters that look like a space but are not one to YAML. They come from web pages, chat programs and word
 * processors.
 */
const unusualSpaces = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
const invisible = '\\u200b\\u2060\\ufeff';
const invisibles = new RegExp(`[${invisible}]`, 'g');
const leading = new RegExp(`^[ ${unusualSpaces}${invisible}]+`);
const trailing = new RegExp(`[ \\t${unusualSpaces}${invisible}]+$`);
const aroundPunctuation = new RegExp(`(?<=[:,{[])[ ${unusualSpaces}]+|[ ${unusualSpaces}]+(?=[#,}\\]])`, 'g');
const quoted = /("(?:[^"\\]|\\.)*"|'[^']*')/;
const afterDash = new RegExp(`^([ ]*-)[ ${unusualSpaces}]+`);
const fence = /^\s*(```|~~~)\s*[\w-]*\s*$/;

/**
 * Normalises whitespace around keys and values, but never inside a value. A Markdown code fence around the whole text,
 * as copied from a chat, becomes two empty lines.
 */
export function yamlText(given: string): string {
  const lines = given.replace(/^\ufeff/, '').split(/\r\n|\r|\n/);
  const filled = lines.flatMap((line, index) => (line.trim() === '' ? [] : [index]));
  const [first, last] = [filled[0], filled.at(-1)];
  const fenced = first !== undefined && last !== undefined && first !== last;
  const isFence = (index: number | undefined): boolean => fence.test(lines[index ?? -1] ?? '');
  const around = fenced && isFence(first) && isFence(last) ? [first, last] : [];
  return lines.map((line, index) => (around.includes(index) ? '' : normaliseSpaces(line))).join('\n');
}

function normaliseSpaces(line: string): string {
  // The fast path for almost every line.
  if (!/[^\x20-\x7e]|\s$/.test(line)) return line;
  const plain = line
    .replace(trailing, '')
    .replace(leading, (run) => ' '.repeat(run.replace(invisibles, '').length))
    .replace(afterDash, (run, dash: string) => dash + ' '.repeat(run.length - dash.length));
  // The pieces with an odd index are quoted.
  return plain
    .split(quoted)
    .map((piece, index) =>
      index % 2 === 1 ? piece : piece.replace(aroundPunctuation, (run) => ' '.repeat(run.length)),
    )
    .join('');
}

/** Decodes the text, without a byte order mark and with Unix line endings. */
export function unixText(bytes: Uint8Array): string {
  return decodeFile(bytes)
    .text.replace(/^\uFEFF/, '')
    .replaceAll('\r\n', '\n');
}
