// Rendering output as a terminal does removes overwritten text and nothing else.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {incompleteSequenceLength, terminalText} from '../../src/base/core/terminal-text.ts';

describe('a terminal shows', () => {
  it.each([
    ['a progress bar once', 'train\n  0%\r 50%\r100%\ndone\n', 'train\n100%\ndone\n'],
    ['the rest of a longer line below a shorter one', 'abcdef\rxy\n', 'xycdef\n'],
    ['nothing of a line that was erased first', 'abcdef\r\x1b[Kxy', 'xy'],
    ['two bars, each in its line', 'a 1\nb 1\n\x1b[2A\ra 2\nb 2\n', 'a 2\nb 2\n'],
    ['lines that end as on Windows', 'a\r\nb\r\n', 'a\nb\n'],
    ['a letter that was taken back', 'abx\x08c', 'abc'],
    ['letters of two cells over each other', '훈련 9%\r훈련 10%\n', '훈련 10%\n'],
    ['no half of a letter', '훈련\ra', 'a 련'],
    ['a counter at its column', 'epoch   1\x1b[9G2', 'epoch   2'],
    ['what is below the cursor no more', 'a\nb\nc\x1b[2A\x1b[J!', 'a!'],
  ])('%s', (_name, output, shown) => {
    expect(terminalText(output)).toBe(shown);
  });

  it('plain text as it is, and the last of any number of bars', () => {
    const letters = fc.string({unit: fc.constantFrom(...'ab 가é%\n')});
    fc.assert(
      fc.property(letters, (text) => terminalText(text) === text),
      {seed: 18, numRuns: 200},
    );
    const bars = fc.array(fc.nat(100), {minLength: 1, maxLength: 50});
    const last = fc.property(letters, bars, (text, steps) => {
      const drawn = steps.map((step) => `\r${String(step).padStart(3)}%`).join('');
      expect(terminalText(`${text}\n${drawn}\nend`)).toBe(`${text}\n${String(steps.at(-1)).padStart(3)}%\nend`);
    });
    fc.assert(last, {seed: 18, numRuns: 200});
  });

  it('a quarter of a megabyte of bars at once', () => {
    const begun = performance.now();
    expect(terminalText('\r[=====>      ] 42%'.repeat(14_000))).toBe('[=====>      ] 42%');
    expect(performance.now() - begun).toBeLessThan(1000);
  });
});

it('half a sequence waits for its other half', () => {
  expect(['50%\x1b', '50%\x1b[2', '50%\x1b[2K', '50%'].map(incompleteSequenceLength)).toEqual([1, 3, 0, 0]);
});
