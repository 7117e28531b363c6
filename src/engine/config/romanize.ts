// Transliterates Hangul, for services that require an ASCII name.

/** The Revised Romanization of the initials, vowels and finals of Hangul syllables, in Unicode order. */
const initials = 'g kk n d tt r m b pp s ss  j jj ch k t p h'.split(' ');
const vowels = 'a ae ya yae eo e yeo ye o wa wae oe yo u wo we wi yu eu ui i'.split(' ');
const finals = ' k k k n n n t l k m l l l p l m p p t t ng t t k t p t'.split(' ');

const firstSyllable = 0xac00;
const lastSyllable = 0xd7a3;

/** Returns up to 40 lower-case letters, digits and `_`, or undefined if no part of the name can be transliterated. */
export function romanized(name: string): string | undefined {
  const text = [...name.normalize('NFC')]
    .map((letter) => {
      const code = letter.codePointAt(0) ?? 0;
      if (code < firstSyllable || code > lastSyllable) return letter;
      const index = code - firstSyllable;
      return (
        (initials[Math.floor(index / 588)] ?? '') +
        (vowels[Math.floor((index % 588) / 28)] ?? '') +
        (finals[index % 28] ?? '')
      );
    })
    .join('')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '_')
    .replaceAll(/^_+|_+$/g, '')
    .slice(0, 40);
  return text === '' ? undefined : text;
}
