// No user-visible sentence is a bare string in the source, because the compiler checks only those that go through
// `t()`.

import {readFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {expect, it} from 'vitest';
import {phrases} from '../../src/base/text/phrases.ts';
import {type Places, sources, textsIn} from '../support/texts-in-source.ts';

const src = resolve(import.meta.dirname, '../../src');
const read = (properties: string, names: RegExp, ...paths: readonly string[]): readonly string[] => {
  const where: Places = {properties: new Set(properties.split(' ')), tables: new Set(['head', 'rows']), names};
  return paths
    .flatMap((path) => (path.endsWith('.ts') ? [join(src, path)] : sources(join(src, path))))
    .flatMap((path) => textsIn(path, src, where))
    .filter(({text}) => /[a-z]{2} +[a-z]{2}/.test(text.replaceAll('\0', '')) && !sameEverywhere.test(text))
    .map(({at, text}) => `${at}: ${text}`);
};

/** Commands, and names of programs. */
const sameEverywhere = /^(hpcha-tui|chmod|whoami|systemctl|--)|\$\d/;

it('the texts of plans contain no bare English sentence', () => {
  const names =
    /^(stage|priority|restart|proof|setFlag|wrong|against|lossOf|loss|titleOf|whyEvidence|reason|lostReason|databases|stateOf|databaseAgainst|mountAgainst|keeps|ended|given|why\w*|cells|seenCells|administratorStep|rangeTitle)$/;
  expect(read('title mayLose because why state reason found role databases', names, 'actions')).toEqual([]);
});

it('the configuration errors contain no bare English sentence', () => {
  const names = /^(report|need|what|hint|messageAt|known|unknownKey|expectation)$/;
  expect(read('what hint', names, 'engine/config')).toEqual([]);
});

it('the messages of runs and their refusals contain no bare English sentence', () => {
  const names =
    /^(what|hint|how|why|wrongInput|notConfirmed|refused|joined|rest|holderText|planDifference|now|lines\.push|(this\.#?)?deps\.progress|this\.progress)$/;
  const files = [
    ...[
      'actions/registry.ts',
      'terminal/cli/journal.ts',
      'terminal/cli/runs.ts',
      'terminal/cli/run/plan-and-run.ts',
      'engine/runner/lock',
    ],
    ...[
      'audit/chain',
      'audit/verify',
      'audit/audit-body',
      'run-account',
      'stop-reasons',
      'execute-step',
      'poll-checks',
      'recheck-plan',
      'announce-change',
      'runner',
    ].map((name) => `engine/runner/${name}.ts`),
    ...[
      'preflight',
      'cluster-health',
      'impact',
      'expectations',
      'recovery-wait',
      'attempt-recorder',
      'stream-stability',
      'fault',
      'dead-man',
      'engine',
      'compose-report',
    ].map((name) => `engine/runner/drill/${name}.ts`),
  ];
  expect(read('what hint saw why', names, ...files)).toEqual([]);
});

it('every format description in the configuration schemas has a translation', () => {
  const named = ['value-schemas', 'schema', 'site-schema', 'web-schema'].flatMap((name) =>
    [
      ...readFileSync(join(src, 'engine/config', `${name}.ts`), 'utf8').matchAll(/\.regex\([^;]*?\/u?,\s*'([^']+)'/g),
    ].map(([, kind = '']) => kind.replaceAll('\\\\', '\\')),
  );
  expect(named.length).toBeGreaterThan(10);
  expect(named.filter((kind) => !Object.hasOwn(phrases(), kind))).toEqual([]);
});
