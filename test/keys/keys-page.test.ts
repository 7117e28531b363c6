// The generated key reference is current, and lists each key binding once.

import {readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {keysPage, keysPagePaths} from '../../scripts/keys-page.ts';

describe.each(['en', 'ko'] as const)('the key reference in %s', (language) => {
  it('equals the output of node scripts/keys-page.ts', () => {
    expect(readFileSync(keysPagePaths[language], 'utf8')).toBe(keysPage(language));
  });

  it('repeats no row', () => {
    const rows = keysPage(language).match(/^\| `.*/gm) ?? [];
    expect(rows.length).toBeGreaterThan(0);
    expect(rows).toEqual([...new Set(rows)]);
  });
});
