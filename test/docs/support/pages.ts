// Finds the pages of the manual and splits their Markdown into code blocks, code spans, links and anchors.

import {readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';

export const repositoryRoot = join(import.meta.dirname, '../../..');

/** `path` is relative to the root of the repository. */
export type Page = {readonly path: string; readonly text: string};
export type CodeBlock = {readonly language: string; readonly code: string};

/** A fence can be indented, because the numbered steps of a procedure contain code blocks. */
const fencedBlock = /^( *)```(\w*)\n(.*?)^\1```$/gms;
const codeSpan = /`([^`\n]+)`/g;

/** Returns both READMEs, the changelog and every page under docs/. */
export function readManual(): readonly Page[] {
  const underDocs = readdirSync(join(repositoryRoot, 'docs'), {recursive: true, encoding: 'utf8'})
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`);
  return ['README.md', 'README.ko.md', 'CHANGELOG.md', ...underDocs.toSorted()].map((path) => ({
    path,
    text: readFileSync(join(repositoryRoot, path), 'utf8'),
  }));
}

export function codeBlocks(markdown: string): readonly CodeBlock[] {
  return [...markdown.matchAll(fencedBlock)].map(([, indent = '', language = '', code = '']) => ({
    language,
    code: code.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  }));
}

/** Inside a table, a pipe is written with a backslash, which the reader does not see. */
export function codeSpans(markdown: string): readonly string[] {
  return [...withoutCodeBlocks(markdown).matchAll(codeSpan)].map(([, code = '']) => code.replaceAll('\\|', '|'));
}

/** Returns the targets of all links and images, except those that have a URL scheme. */
export function relativeLinks(markdown: string): readonly string[] {
  const prose = withoutCodeBlocks(markdown).replaceAll(codeSpan, '');
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target));
}

/** Returns the anchors that GitHub generates for the headings. */
export function headingAnchors(markdown: string): readonly string[] {
  return [...withoutCodeBlocks(markdown).matchAll(/^#{1,6} (.*)$/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
}

function withoutCodeBlocks(markdown: string): string {
  return markdown.replaceAll(fencedBlock, '');
}
