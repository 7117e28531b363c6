// What scripts, files and clusters rely on: the interface of version 0.1.0 (ed240231), and the data stored since
// 7729b70.

import {readFileSync} from 'node:fs';
import {cp, mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {gunzipSync} from 'node:zlib';
import {describe, expect, it, onTestFinished} from 'vitest';
import {languages, translate} from '../../src/base/core/message.ts';
import type {RunEvent, RunEventOf} from '../../src/base/core/run-event.ts';
import {Secret} from '../../src/base/core/secret.ts';
import {systemClock} from '../../src/base/system/clock.ts';
import {parseAnyStored} from '../../src/base/text/stored.ts';
import {jsonSchema} from '../../src/engine/config/known-keys.ts';
import {statusJson} from '../../src/engine/monitor/status-json.ts';
import {mergeAudit, verifyAudit} from '../../src/engine/runner/audit/verify.ts';
import {followJournal} from '../../src/engine/runner/record/follow-journal.ts';
import {makeRunDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {readMeta} from '../../src/engine/runner/record/run-meta.ts';
import {verifyPassword} from '../../src/portal/auth/passwords.ts';
import {buildProgram} from '../../src/terminal/cli/program.ts';
import {readRecording} from '../../src/terminal/cli/read-recording.ts';
import {hashWithTitles as planHash} from '../actions/support/hash-with-titles.ts';
import {fakeIo} from '../cli/fake-io.ts';
import {commandLineProblem} from '../docs/support/command-lines.ts';
import {yamlProblems} from '../docs/support/yaml-examples.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';
import {type CommandSurface, commandSurface, configurationKeys} from './surface.ts';

function pinned<T>(name: string): T {
  return JSON.parse(readFileSync(resolve(import.meta.dirname, 'ed240231', name), 'utf8'));
}

const sample = (...path: readonly string[]): string => resolve(import.meta.dirname, '7729b70', ...path);

describe('what was written against 0.1.0', () => {
  it('finds each command with its words and flags', () => {
    const now = commandSurface(buildProgram(fakeIo(), () => undefined));
    const gone = Object.entries(pinned<CommandSurface>('commands.json')).flatMap(([command, then]) => {
      const today = now[command];
      if (today === undefined) return [command];
      const words = today.words.length >= then.words.length ? [] : [`${command}: a word`];
      const flags = Object.entries(then.flags).flatMap(([flag, {takesValue, choices}]) => {
        const same = today.flags[flag];
        if (same === undefined || same.takesValue !== takesValue) return [`${command} ${flag}`];
        return (choices ?? [])
          .filter((choice) => same.choices !== undefined && !same.choices.includes(choice))
          .map((choice) => `${command} ${flag} ${choice}`);
      });
      return [...words, ...flags];
    });
    expect(gone).toEqual([]);
  });

  it('finds each key of the configuration, with its default', () => {
    const now = configurationKeys(jsonSchema());
    // The changelog gives the upgrade step for each of these.
    const changedDefaults = {'slurm.slurmd_timeout': 300, 'storage.mounts[].backup': null};
    const promised = {...pinned<Record<string, unknown>>('configuration-keys.json'), ...changedDefaults};
    // A host's ssh section has no defaults, because it inherits the top-level values.
    const isInherited = (key: string): boolean => /^nodes\..*\.ssh\./.test(key);
    const changed = Object.entries(promised).filter(
      // A key that had no default may have got one.
      ([key, value]) =>
        !(key in now) || (value !== null && !isInherited(key) && JSON.stringify(now[key]) !== JSON.stringify(value)),
    );
    expect(changed).toEqual([]);
  });

  const manual = pinned<{commandLines: string[][]; yaml: string[]; findings: string[]; metrics: string[]}>(
    'manual.json',
  );

  it('accepts each command line of its manual', async () => {
    const problems = [];
    for (const argv of manual.commandLines) problems.push([argv.join(' '), await commandLineProblem(argv)]);
    expect(problems.filter(([, problem]) => problem !== undefined)).toEqual([]);
  });

  it('loads each YAML example of its manual', () => {
    expect(manual.yaml.flatMap((example) => yamlProblems(example))).toEqual([]);
  });

  it.each(['findings', 'metrics'])('finds its %s in the reference', (kind) => {
    const page = readFileSync(resolve(import.meta.dirname, `../../docs/reference/${kind}.md`), 'utf8');
    const names = new Set(page.match(/(?<=^### |^\| `)\w+/gm));
    expect(manual[kind].filter((name) => !names.has(name))).toEqual([]);
  });
});

describe('what 7729b70 stored', () => {
  it('opens as a run with its journal: who, why, each step, how it ended', async () => {
    const state = await mkdtemp(join(tmpdir(), 'hpcha-compat-'));
    onTestFinished(() => rm(state, {recursive: true, force: true}));
    const directory = await makeRunDirectory(state, 'abc123');
    for (const name of ['journal.jsonl', 'meta.json']) await cp(sample('run', name), join(directory, name));
    expect(await readMeta(state, 'abc123')).toMatchObject({runId: 'abc123', action: expect.any(String)});
    const events: RunEvent[] = [];
    for await (const line of followJournal(state, 'abc123', systemClock, AbortSignal.timeout(5_000)))
      if (line.kind === 'event') events.push(line.event);
    expect(events[0]).toMatchObject({type: 'run-started', actor: {user: 'alice'}, reason: 'because'});
    expect(events.filter(({type}) => type === 'step-finished')).toHaveLength(3);
    expect(events.at(-1)).toMatchObject({type: 'run-finished', result: 'done'});
  });

  it('opens as an audit whose copies are whole and agree', () => {
    const copies = ['console', 'server1', 'server2'].map((name) => ({
      name,
      text: readFileSync(sample('audit', `${name}.jsonl`), 'utf8'),
    }));
    expect(verifyAudit(copies)).toEqual([]);
    expect(mergeAudit(copies).map(({opId, reason}) => [opId, reason])).toEqual(
      ['run1', 'run2', 'run3'].map((opId) => [opId, '점검 전 이동']),
    );
  });

  it('lets a web account in with its password, and with no other', async () => {
    const dump = gunzipSync(readFileSync(sample('backup', 'old_auth.sql.gz'))).toString();
    const hash = /'(\$argon2[^']+)'/.exec(dump)?.[1] ?? '';
    expect(await verifyPassword(hash, new Secret('a sample, 견본'))).toBe(true);
    expect(await verifyPassword(hash, new Secret('a sample'))).toBe(false);
  });

  it('plays as a recording', async () => {
    const {events} = await readRecording(sample('recording.hpcha'));
    expect(events.length).toBeGreaterThan(50);
  });
});

it('a journal with Korean beside its sentences opens in both languages', () => {
  const [first = ''] = readFileSync(resolve(import.meta.dirname, 'bilingual-journal.jsonl'), 'utf8').split('\n');
  const {plan} = parseAnyStored(first) as RunEventOf<'run-started'>;
  expect(languages.map((language) => translate(plan.title, language))).toEqual([
    JSON.parse(first).plan.title,
    JSON.parse(first).plan['title#ko'],
  ]);
  expect(planHash(plan)).toBe(JSON.parse(first).planHash);
});

describe('`status --json`', () => {
  const kindOf = (value: unknown): string => (value === null ? 'null' : typeof value);

  /** Every member of `then` is in `now` with the same kind of value; lists are compared by their first entry. */
  const missing = (then: unknown, now: unknown, path = ''): readonly string[] => {
    if (typeof then !== 'object' || then === null) return kindOf(then) === kindOf(now) ? [] : [path];
    if (typeof now !== 'object' || now === null) return [path];
    if (Array.isArray(then)) return then.length === 0 ? [] : missing(then[0], Reflect.get(now, 0), `${path}[0]`);
    return Object.entries(then).flatMap(([key, value]) => missing(value, Reflect.get(now, key), `${path}.${key}`));
  };

  it('counts a number that became a string, or null, as missing', () => {
    expect(missing({a: 1, b: [{c: true}], d: 2}, {a: '1', b: [{c: null}], d: 3})).toEqual(['.a', '.b[0].c']);
  });

  it('has every member that its readers knew, and the same verdicts of the same readings', async () => {
    const then = pinned<Record<string, unknown>>('status.json');
    const {judgement} = await recordedCluster({look: 'galera-one-stopped', redis: 'sentinel-healthy'});
    const now = JSON.parse(statusJson(judgement));
    expect(missing(then, now)).toEqual([]);
    const {schema, verdict, tolerance, vip} = then;
    expect(now).toMatchObject({schema, verdict, tolerance, vip});
  });
});
