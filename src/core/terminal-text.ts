// What a terminal shows of a program's output: progress bars write over themselves instead of growing into one long line. Pure.

/** What moves the cursor or erases: carriage return, backspace, and these control sequences of ECMA-48 (CUU, CUD, CUF, CUB, CHA, ED, EL). */
const motion = /(\r|\x08|\x1b\[\d*[ABCDGJK])/;
/** The beginning of such a sequence whose end has not been written yet. */
const begunMotion = /\x1b(?:\[\d*)?$/;

export function splitMotions(text: string): readonly string[] {
  return text.split(motion);
}

/** Characters at the end that may be half a sequence. */
export function begunLength(text: string): number {
  return begunMotion.exec(text)?.[0].length ?? 0;
}

/** Takes two cells, as East Asian letters and emoji do. */
const wide =
  /[\p{Script=Hangul}\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Emoji_Presentation}\uff01-\uff60]/u;
const combining = /\p{Mark}/u;
/** Letters of one cell and one code unit each. */
const isNarrow = (text: string): boolean => /^[\x20-\x7e\u2500-\u25ff]*$/.test(text);

/** The text as it stands on a terminal of endless width after all of it was written. Sequences of other kinds must be gone already. */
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
  /** A line is text until something is written over it: most never are. */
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
        this.#column += Math.min(steps, widest);
        break;
      case 'G':
        this.#column = Math.min(steps, widest) - 1;
        break;
      case 'K':
        this.#eraseLine(count);
        break;
      case 'J':
        // Clearing all of the screen would take away what came before, which no log means.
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
    // Nearly always: a new line, or a bar that is no shorter than the one before it.
    const isWhole =
      before === '' || (typeof before === 'string' && isNarrow(before + text) && text.length >= before.length);
    if (isWhole && this.#column === 0) {
      this.#lines[this.#row] = text;
      this.#column = isNarrow(text) ? text.length : cellsOf(text).length;
      return;
    }
    const cells = this.#cells();
    while (cells.length < this.#column) cells.push(' ');
    const written = cellsOf(text);
    // Half a wide letter is none.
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
    const cells = cellsOf(line);
    this.#lines[this.#row] = cells;
    return cells;
  }
}

/** No terminal is wider; a program that moves further must not make a line of gigabytes. */
const widest = 1000;

/** One entry a cell; the second one of a wide letter is empty. */
function cellsOf(text: string): string[] {
  const cells: string[] = [];
  for (const letter of text) {
    if (combining.test(letter) && cells.length > 0) cells[cells.length - 1] += letter;
    else if (wide.test(letter)) cells.push(letter, '');
    else cells.push(letter);
  }
  return cells;
}
