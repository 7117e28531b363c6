// The keys of the pages on keyboards that write something else than Latin letters.

import {describe, expect, it} from 'vitest';
import {pressedKey} from '../../../browser/shared/frame/pressed-key.ts';

describe('a pressed key', () => {
  it.each([
    ['g', 'KeyG', false, 'g'],
    ['ㅎ', 'KeyG', false, 'g'],
    ['ㄸ', 'KeyE', true, 'E'],
    ['Process', 'KeyJ', false, 'j'],
    ['ㅇ', 'KeyD', true, 'D'],
    ['Process', 'Slash', false, '/'],
    ['Process', 'Slash', true, '?'],
    // Dvorak: the letter that is written counts, not its place.
    ['g', 'KeyU', false, 'g'],
    ['?', 'Minus', true, '?'],
    ['Escape', 'Escape', false, 'Escape'],
  ])('%s at %s is that of a shortcut', (key, code, shiftKey, pressed) => {
    expect(pressedKey({key, code, shiftKey})).toBe(pressed);
  });
});
