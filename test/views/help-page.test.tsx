// The key help describes the page from which it was opened.

import {describe, expect, it} from 'vitest';
import {scopes} from '../../src/base/core/command.ts';
import type {Language} from '../../src/base/core/message.ts';
import {commandTable} from '../../src/terminal/keys/command-table.ts';
import {keyTextId} from '../../src/terminal/keys/key-text.ts';
import type {ConsoleEvent} from '../../src/terminal/state/console-event.ts';
import {atStart} from '../../src/terminal/state/layers.ts';
import {helpPage} from '../../src/views/help-page.ts';
import {rowWidth} from '../../src/views/kit/row.ts';
import {makeStyle} from '../../src/views/kit/style.ts';
import {buildJudgement} from '../state/builders/judgement.ts';
import {buildState} from '../state/builders/state.ts';
import {command} from './screens.ts';

function helpRows(events: readonly ConsoleEvent[], language: Language = 'en') {
  const state = buildState({events: [{type: 'judged', judgement: buildJudgement({})}, ...events, command('help')]});
  const style = makeStyle({theme: 'mono', glyphs: 'unicode', language});
  return helpPage({state, style, size: {width: 80, height: 1000}}, {kind: 'help', cursor: atStart}).rows;
}

function helpSections(events: readonly ConsoleEvent[]): readonly string[] {
  const lines = helpRows(events).map((row) => row.map(({text}) => text).join(''));
  return lines.join('\n').split('\n\n');
}

describe('the key help', () => {
  it.each([
    ['overview', [], 'switch between services and findings'],
    ['service page', [command('service-2')], 'open the next service'],
    ['controller page', [command('column-right'), command('open', ['service:redis'])], 'open the next controller'],
    ['log page', [command('logs')], 'show only the next controller'],
  ])('opened on the %s starts with that page and says what Tab does there', (title, events, action) => {
    const [first] = helpSections(events);
    expect(first).toMatch(new RegExp(`^ ${title}\\n`));
    expect(first).toMatch(new RegExp(`^ +tab +${action}$`, 'm'));
  });

  it('opened on the log page describes f and space as keys of the log', () => {
    const [first, global] = helpSections([command('logs')]);
    expect(first).toMatch(/^ +f +go to the end and follow new lines$/m);
    expect(first).toMatch(/^ +space +pause or resume the log$/m);
    expect(global).toMatch(/^ all pages\n/);
    expect(global).not.toMatch(/^ +space /m);
  });

  it('has a specific description of Tab for every page on which it moves sideways', () => {
    for (const {id, scopes: pages} of commandTable.filter((entry) => ['next', 'previous'].includes(entry.id))) {
      for (const scope of scopes.filter((each) => pages.includes(each))) {
        expect(keyTextId('help', id, scope)).toBe(`help.${id}.${scope}`);
      }
    }
  });

  it.each(['en', 'ko'] as const)('fits into 80 columns in %s', (language) => {
    expect(helpRows([], language).filter((row) => rowWidth(row) > 80)).toEqual([]);
  });
});
