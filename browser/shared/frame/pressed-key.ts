// Identifies a shortcut key regardless of the active keyboard layout.

type Press = Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>;

/**
 * Returns the Latin letter or symbol. With a Hangul layout `key` is a jamo (`ㅎ`) or `Process`, so the physical key
 * position on a QWERTY keyboard is used instead (UI Events §5.3).
 */
export function pressedKey({key, code, shiftKey}: Press): string {
  if (/^[\x20-\x7e]$/.test(key)) return key;
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  if (letter !== undefined) return shiftKey ? letter : letter.toLowerCase();
  if (code === 'Slash') return shiftKey ? '?' : '/';
  return key;
}
