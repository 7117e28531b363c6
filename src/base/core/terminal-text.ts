// Renders a program's output as a terminal would show it, so that a progress bar overwrites itself instead of becoming
// one long line.

/**
 * What moves the cursor or erases: carriage return, backspace, and the ECMA-48 sequences CUU, CUD, CUF, CUB, CHA, ED
 * and EL.
 */
const motion = /(\r|\x08|\x1b\[\d*[ABCDGJK])/;
/** The start of such a sequence, whose end has not arrived yet. */
const incompleteSequence = /\x1b(?:\[\d*)?$/;

export function splitMotions(text: string): readonly string[] {
  return text.split(motion);
}

/** The number of trailing characters that may be an incomplete sequence. */
export function incompleteSequenceLength(text: string): number {
  return incompleteSequence.exec(text)?.[0].length ?? 0;
}

/** Characters that occupy two cells, such as East Asian letters and emoji. */
const wide =
  /[\p{Script=Hangul}\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Emoji_Presentation}\uff01-\uff60]/u;
const combining = /\p{Mark}/u;
/** Whether every character is one cell wide and one code unit long. */
const isNarrow = (text: string): boolean => /^[\x20-\x7e\u2500-\u25ff]*$/.test(text);

/** The final content of a terminal of unlimited width. All other escape sequences must already have been removed. */
export function terminalText(text: string): string {
  if (!motion.test(text)) return text;
  const screen = new Screen();
  for (const [index, part] of splitMotions(text).entries()) {
    if (index % 2 === 0) screen.write(part);
    else screen.move(part);
  }
  return screen.text();
}

class Screen {
  /** A line stays a string until something overwrites it, which is rare. It then becomes an array of cells. */
  readonly #lines: (string | string[])[] = [''];
  #row = 0;
  #column = 0;

  write(text: string): void {
    for (const [index, line] of text.split('\n').entries()) {
      if (index > 0) {
        this.#row += 1;
        this.#column = 0;
        if (this.#row === this.#lines.length) this.#lines.push('');
      }
      if (line !== '') this.#put(line);
    }
  }

  move(part: string): void {
    const count = Number(/\d+/.exec(part)?.[0] ?? 0);
    const steps = Math.max(1, count);
    switch (part.at(-1)) {
      case '\r':
        this.#column = 0;
        break;
      case '\x08':
      case 'D':
        this.#column = Math.max(0, this.#column - steps);
        break;
      case 'A':
        this.#row = Math.max(0, this.#row - steps);
        break;
      case 'B':
        this.#row = Math.min(this.#lines.length - 1, this.#row + steps);
        break;
      case 'C':
        this.#column += Math.min(steps, maxColumns);
        break;
      case 'G':
        this.#column = Math.min(steps, maxColumns) - 1;
        break;
      case 'K':
        this.#eraseLine(count);
        break;
      case 'J':
        // Clearing the whole screen is ignored, because a log should keep its earlier output.
        if (count === 0) {
          this.#eraseLine(0);
          this.#lines.length = this.#row + 1;
        }
    }
  }

  text(): string {
    return this.#lines.map((line) => (typeof line === 'string' ? line : line.join('').trimEnd())).join('\n');
  }

  #put(text: string): void {
    const before = this.#lines[this.#row];
    // The fast path covers a new line, and a progress bar that is at least as long as the previous one.
    const replacesLine =
      before === '' || (typeof before === 'string' && isNarrow(before + text) && text.length >= before.length);
    if (replacesLine && this.#column === 0) {
      this.#lines[this.#row] = text;
      this.#column = isNarrow(text) ? text.length : toCells(text).length;
      return;
    }
    const cells = this.#cells();
    while (cells.length < this.#column) cells.push(' ');
    const written = toCells(text);
    // Overwriting half of a wide character erases all of it.
    if (cells[this.#column] === '') cells[this.#column - 1] = ' ';
    const end = this.#column + written.length;
    if (cells[end] === '') cells[end] = ' ';
    for (const [index, cell] of written.entries()) cells[this.#column + index] = cell;
    this.#column = end;
  }

  #eraseLine(which: number): void {
    const cells = this.#cells();
    if (which === 0) cells.length = Math.min(cells.length, this.#column);
    else if (which === 2) cells.length = 0;
    else cells.fill(' ', 0, this.#column + 1);
  }

  #cells(): string[] {
    const line = this.#lines[this.#row] ?? '';
    if (typeof line !== 'string') return line;
    const cells = toCells(line);
    this.#lines[this.#row] = cells;
    return cells;
  }
}

/** Limits cursor movement, so that a program cannot create a line of gigabytes. No terminal is wider. */
const maxColumns = 1000;

/** One entry per cell. The second cell of a wide character is an empty string. */
function toCells(text: string): string[] {
  const cells: string[] = [];
  for (const letter of text) {
    if (combining.test(letter) && cells.length > 0) cells[cells.length - 1] += letter;
    else if (wide.test(letter)) cells.push(letter, '');
    else cells.push(letter);
  }
  return cells;
}
