// Checks that the manual's relative links and anchors resolve, and that its index lists every page.

import {existsSync, readFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {expect, it} from 'vitest';
import {headingAnchors, type Page, readManual, relativeLinks, repositoryRoot} from './support/pages.ts';

const pages = readManual();

function linkTarget(from: string, link: string): {readonly path: string; readonly anchor: string | undefined} {
  const [file = '', anchor] = link.split('#');
  return {path: file === '' ? from : join(dirname(from), file), anchor};
}

function brokenLinks(page: Page): readonly string[] {
  return relativeLinks(page.text).filter((link) => {
    const {path, anchor} = linkTarget(page.path, link);
    const file = join(repositoryRoot, path);
    if (!existsSync(file)) return true;
    return anchor !== undefined && !headingAnchors(readFileSync(file, 'utf8')).includes(anchor);
  });
}

it('resolves every relative link and anchor', () => {
  expect(pages.flatMap((page) => brokenLinks(page).map((link) => `${page.path}: ${link}`))).toEqual([]);
});

it('reports a missing page and a missing anchor', () => {
  const text = '[a](concepts.md#glossary) [b](missing.md) [c](concepts.md#missing) [d](ko/concepts.md#용어)';
  expect(brokenLinks({path: 'docs/README.md', text})).toEqual(['missing.md', 'concepts.md#missing']);
});

it('lists every page except the single decisions in the index or in a README', () => {
  const indexes = pages.filter(({path}) => path.includes('README'));
  const listed = indexes.flatMap(({path, text}) => relativeLinks(text).map((link) => linkTarget(path, link).path));
  const unlisted = pages.filter(({path}) => !listed.includes(path) && !path.startsWith('docs/decisions/'));
  expect(unlisted.map(({path}) => path)).toEqual([]);
});
