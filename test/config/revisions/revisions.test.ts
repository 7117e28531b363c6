// Administrators with copies of the file, against the revisions that the controllers keep.

import {execFileSync} from 'node:child_process';
import {cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import fc from 'fast-check';
import {beforeEach, describe, expect, it, vi} from 'vitest';
import {parse} from 'yaml';
import type {PlanResult} from '../../../src/base/core/plan.ts';
import {planHash} from '../../../src/base/core/plan-hash.ts';
import {
  backlogFile,
  backlogText,
  parseAppliedRecord,
  parseBacklog,
  revisionsDirectory,
} from '../../../src/base/core/revisions.ts';
import {mergeConfigText} from '../../../src/engine/config/revisions/merge.ts';
import {findingText} from '../../../src/engine/findings/catalogue.ts';
import {revisionIn} from '../../../src/engine/operate/revisions/history.ts';
import {runConfigDiff, runConfigLog} from '../../../src/terminal/cli/config/history.ts';
import {runConfigPull} from '../../../src/terminal/cli/config/pull.ts';
import {firstText, scratchCluster} from './scratch-cluster.ts';

const seen = vi.hoisted(() => ({transport: undefined as unknown, context: undefined as never}));
vi.mock('../../../src/engine/transport/open-transport.ts', () => ({openTransport: () => seen.transport}));
vi.mock('../../../src/actions/registry.ts', () => ({
  plannerOf: (action: string) => ({
    needsDeployed: true,
    plan(context) {
      seen.context = context;
      const up = Object.keys(context.snapshot.hosts.survey).filter(
        (host) => context.snapshot.hosts.survey[host].kind === 'seen',
      );
      const stages = [{id: 'preflight'}, {id: 'work'}];
      const uploads = context.input.uploads ? (context.config.files ?? []) : [];
      const steps = uploads.map(({source}) => ({on: 'n1', operation: {kind: 'upload', source}}));
      const decidedBy = {secret: context.input.secret};
      return {
        kind: 'plan',
        plan: {action, stages, steps, notes: [], decidedBy, ...(!context.input.to && {covers: up})},
      };
    },
  }),
}));

let cluster: ReturnType<typeof scratchCluster>;
let ann: ReturnType<typeof cluster.administrator>;
let bob: typeof ann;

beforeEach(async () => {
  cluster = scratchCluster();
  seen.transport = cluster.transport;
  [ann, bob] = [cluster.administrator('ann', firstText), cluster.administrator('bob', firstText)];
  await ann.apply();
});

const refusalOf = (result: PlanResult) =>
  result.kind === 'refusal' ? result.findings.map((each) => findingText(each)).join() : '';
const stored = (host = 's1') => readdirSync(cluster.pathOn(host, revisionsDirectory));
const backlog = () => cluster.read('s1', backlogFile).split('\n').slice(1, -1);
const usersOf = (text: string) => parse(text).users.map(({name}: {name: string}) => name);

describe('two administrators', () => {
  it('cannot undo each other in either order, and merge with a pull', async () => {
    ann.addUser('lee', 2002);
    bob.addUser('park', 2003);
    await ann.apply();
    expect(refusalOf(await bob.apply())).toMatch(
      /revision 1, but .* revision 2\..*ann@desk: \+ users\[lee\].*config pull/,
    );
    expect(await bob.command(runConfigPull)).toMatchObject({code: 0, output: expect.stringContaining('+ users[lee]')});
    expect(bob.read()).toBe(`${ann.read()}  - {name: park, uid: 2003}\n`);
    await bob.apply();
    expect(refusalOf(await ann.apply())).toContain('bob@desk: + users[park]');
    expect(stored()).toEqual(['1-1', '2-2', '3-3']);
  });

  it('cannot both run plans that were made at the same time', async () => {
    ann.addUser('lee', 2002);
    bob.addUser('park', 2003);
    expect((await bob.plan()).result.kind).toBe('plan');
    await ann.apply();
    // The Runner plans again under the lock.
    expect((await bob.plan()).result).toMatchObject({findings: [{code: 'ConfigurationOutdated'}]});
  });

  it('is refused for another value of the same setting, which the pull names', async () => {
    ann.edit('04:00:00', '08:00:00');
    bob.edit('04:00:00', '06:00:00');
    await ann.apply();
    expect(refusalOf(await bob.apply())).toContain('~ slurm.partitions[short].max_time: 04:00:00 → 08:00:00');
    const {code, output} = await bob.command(runConfigPull);
    expect([code, bob.read()]).toEqual([1, ann.read()]);
    expect(output).toContain('You have changed slurm.partitions[short].max_time too');
    bob.write(bob.read('cluster.yaml.before'));
    expect((await bob.apply()).kind).toBe('plan');
  });

  it('is refused when an old copy has replaced a pulled file, unless that revision was pulled', async () => {
    ann.addUser('lee', 2002);
    await ann.apply();
    await bob.command(runConfigPull);
    bob.write(firstText);
    expect(refusalOf(await bob.apply())).toContain('users[lee]');
    await bob.command(runConfigPull);
    expect((await bob.command(runConfigPull, {revision: '1'})).output).toContain('To apply them');
    expect((await bob.apply()).kind).toBe('plan');
    expect((await bob.command(runConfigLog, {last: '1'})).output).toMatch(
      /^revision 3 .*bob@desk.*\n +- users\[lee\]\n$/,
    );
  });

  it('may undo their own change, and remove by command what the other has just added', async () => {
    ann.addUser('lee', 2002);
    await ann.apply();
    bob.write(ann.read());
    expect((await bob.plan({}, firstText)).result.kind).toBe('plan');
    ann.write(firstText);
    expect((await ann.apply()).kind).toBe('plan');
  });

  it('keep their own ssh settings, which make no revision', async () => {
    bob.edit('users:', 'ssh: {user: bob}\nusers:');
    ann.edit('users:', '# Reviewed in May.\nusers:');
    ann.addUser('lee', 2002);
    await ann.apply();
    await bob.command(runConfigPull);
    expect([parse(bob.read()).ssh, usersOf(bob.read())]).toEqual([{user: 'bob'}, ['kim', 'lee']]);
    expect(await bob.command(runConfigDiff, {}, [])).toMatchObject({code: 0});
  });

  it('cannot undo a change of a file that the configuration refers to', async () => {
    for (const each of [ann, bob]) {
      each.edit('slurm:\n', 'files: [{source: site.key, to: /etc/site.key}]\nslurm:\n  prolog: prolog.sh\n');
      each.write('#!/bin/sh\n', 'prolog.sh');
      each.write('old key', 'site.key');
    }
    await ann.apply();
    ann.write('#!/bin/sh\nnew\n', 'prolog.sh');
    ann.write('new key', 'site.key');
    await ann.apply();
    expect(seen.context.applied[0].config.files[0].source).not.toBe(seen.context.config.files[0].source);
    expect(refusalOf(await bob.apply())).toContain(
      'content of slurm.prolog, ~ content of files[/etc/site.key:site.key]',
    );
    expect((await bob.command(runConfigPull)).code).toBe(0);
    expect([bob.read('prolog.sh'), bob.read('site.key')]).toEqual(['#!/bin/sh\nnew\n', 'new key']);
    expect((await bob.apply()).kind).toBe('plan');
  });
});

it('accepts a new clone whose git history has the current revision, and refuses an older one', async () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', ann.directory, '-c', 'user.name=a', '-c', 'user.email=a@b', ...args]);
  const commit = () => [git('add', 'cluster.yaml'), git('commit', '-qm', 'change')];
  const cloneAs = (name: string) => {
    const clone = cluster.administrator(name, ann.read());
    cpSync(join(ann.directory, '.git'), join(clone.directory, '.git'), {recursive: true});
    return clone;
  };
  git('init', '-q');
  commit();
  const old = cloneAs('old');
  ann.edit('04:00:00', '08:00:00');
  commit();
  await ann.apply();
  ann.edit('08:00:00', '12:00:00');
  commit();
  expect((await old.plan()).result.kind).toBe('refusal');
  expect((await cloneAs('pipeline').apply()).kind).toBe('plan');
});

describe('secrets', () => {
  it('appear in no plan, refusal, log, diff or public file', async () => {
    ann.edit('first-redis-secret', 'second-redis-secret');
    ann.edit('slurm:\n', 'slurm:\n  lines: ["# token third-secret"]\n  options: {AuthInfo: fourth-secret}\n');
    const shown = [
      (await ann.command(runConfigDiff, {}, [])).output,
      JSON.stringify([await ann.apply({failsAt: 'work'}), await bob.apply()]),
      (await ann.command(runConfigLog, {json: true})).output,
      (await bob.command(runConfigPull)).output,
      cluster.read('s1', backlogFile),
    ].join();
    expect(shown).toContain('~ redis.password: ••• → •••');
    expect(shown).not.toMatch(/-secret/);
    const modes = ['', '/2-2'].map((name) => statSync(cluster.pathOn('s2', revisionsDirectory + name)).mode & 0o777);
    expect(modes).toEqual([0o700, 0o600]);
  });

  it('from the shell stay out of the pulled file, and are written only on request', async () => {
    ann.edit('first-database-secret', '"${DB}"');
    ann.env['DB'] = "it's-from-the-shell";
    await ann.apply();
    const cho = cluster.administrator('cho');
    const first = await cho.command(runConfigPull, {identity: 'key'}, 'cho@s1');
    expect(first).toMatchObject({code: 1, output: expect.stringContaining('Set the shell variables DB.')});
    expect(cho.read()).toBe(`${ann.read()}ssh:\n  user: cho\n  identity_file: ${cho.directory}/key\n`);
    await expect(cho.command(runConfigPull, {}, 's1')).rejects.toMatchObject({code: 'refused'});
    expect((await cho.command(runConfigPull, {force: true, variables: 'env'}, 's1')).code).toBe(0);
    expect(execFileSync('sh', ['-c', '. ./env; echo "$DB"'], {cwd: cho.directory}).toString()).toBe(
      `${ann.env['DB']}\n`,
    );
  });
});

it('writes no file outside the directory of the configuration', async () => {
  ann.edit('slurm:\n', 'slurm:\n  prolog: .profile\n  epilog: ../epilog.sh\n');
  ann.write('#!/bin/sh\n', '.profile');
  ann.write('#!/bin/sh\n', '../epilog.sh');
  await ann.apply();
  rmSync(join(ann.directory, '../epilog.sh'));
  expect((await bob.command(runConfigPull)).code).toBe(1);
  expect(['.profile', '../epilog.sh'].filter((name) => existsSync(join(bob.directory, name)))).toEqual([]);
});

describe('a run', () => {
  it('with the same file adds no revision and records nothing', async () => {
    const [first, second] = [await ann.apply(), await bob.apply()];
    expect(stored()).toEqual(['1-1']);
    if (first.kind !== 'plan' || second.kind !== 'plan') throw new Error('refused');
    expect(first.plan.stages.map(({id}) => id)).toEqual(['preflight', 'revision-store', 'work']);
    expect(planHash(second.plan)).toBe(planHash(first.plan));
  });

  it('that fails midway keeps its revision, and the next plan compares with both', async () => {
    ann.addUser('lee', 2002);
    await ann.apply({failsAt: 'work'});
    expect(backlog()).toEqual(['revision 2', 'unfinished s[1-3],n1 1 users[lee]']);
    expect((await bob.apply()).kind).toBe('refusal');
    await ann.apply();
    expect(seen.context.applied.map(({hosts}) => hosts.length)).toEqual([4, 4]);
    expect(backlog()).toEqual(['revision 2']);
  });

  it('of some phases leaves the hosts in the backlog', async () => {
    ann.edit('04:00:00', '08:00:00');
    await ann.apply({input: {from: 4, to: 4}});
    expect(backlog()).toEqual(['revision 2', 'skipped s[1-3],n1 1 slurm.partitions[short].max_time']);
  });

  it('of some phases holds no host, because no controller could bring it up to date', async () => {
    cluster.down.add('n1');
    ann.edit('04:00:00', '08:00:00');
    await ann.apply({input: {from: 4, to: 4}});
    expect(backlog()).toEqual(['revision 2', 'skipped s[1-3],n1 1 slurm.partitions[short].max_time']);
    await ann.apply();
    expect(backlog()).toEqual(['revision 2', 'held n1 1 slurm.partitions[short].max_time']);
  });

  it('of a package upgrade stores no edit, because it applies none', async () => {
    ann.addUser('lee', 2002);
    await ann.apply({action: 'upgrade'});
    expect([stored(), backlog()]).toEqual([['1-1'], ['revision 1']]);
  });

  it('resumes a node that the backlog holds although it has the revision, as after a failure of another node', async () => {
    writeFileSync(cluster.pathOn('s1', backlogFile), 'version 1\nrevision 1\nheld n1 1\n');
    for (const host of ['s2', 's3']) cpSync(cluster.pathOn('s1', backlogFile), cluster.pathOn(host, backlogFile));
    expect((await ann.apply()).plan.stages.map(({id}) => id)).toContain('revision-resume');
  });

  it('of rotate completes the revision', async () => {
    const edited = firstText.replace('first-redis', 'second-redis');
    await ann.apply({action: 'rotate', input: {secret: 'redis'}, edited});
    expect(backlog()).toEqual(['revision 2']);
  });

  it('holds the hosts that are down, and later gives a controller the revisions that it missed', async () => {
    cluster.down.add('s3').add('n1');
    for (const [name, uid] of [
      ['lee', 2002],
      ['park', 2003],
    ] as const) {
      ann.addUser(name, uid);
      await ann.apply();
    }
    expect(backlog()).toEqual(['revision 3', 'held s3 1 users[lee] users[park]', 'held n1 1 users[lee] users[park]']);
    cluster.down.clear();
    await ann.apply();
    expect(seen.context.applied.map(({hosts}) => hosts.join())).toEqual(['s1,s2,s3,n1', 's3,n1', 's3,n1']);
    expect([stored('s3'), backlog()]).toEqual([stored('s1'), ['revision 3']]);
  });

  it('that died while storing its revision loses against a later one with the same number', async () => {
    ann.addUser('lee', 2002);
    await ann.apply({failsAt: 'work'});
    for (const host of ['s2', 's3']) rmSync(cluster.pathOn(host, `${revisionsDirectory}/2-2`));
    cluster.down.add('s1');
    bob.addUser('park', 2003);
    await bob.apply();
    cluster.down.clear();
    expect(refusalOf(await ann.apply())).toContain('users[park]');
  });

  it('ignores the revisions of another cluster on a controller that joins, and a damaged copy', async () => {
    cpSync(cluster.pathOn('s3', `${revisionsDirectory}/1-1`), cluster.pathOn('s3', `${revisionsDirectory}/9-9`));
    writeFileSync(cluster.pathOn('s1', `${revisionsDirectory}/1-1`), 'damaged');
    await ann.apply({action: 'node', input: {comes: 's3', goes: ''}});
    expect(stored('s3')).toEqual(['1-1', '1-1.foreign', '9-9.foreign']);
  });
});

it('merges any additions and removals of two copies', () => {
  const names = fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd', 'e'));
  const text = (users: readonly string[]) => `users:\n${['z', ...users].map((name) => `  - name: ${name}\n`).join('')}`;
  fc.assert(
    fc.property(names, names, names, (base, mine, theirs) => {
      const merged = mergeConfigText({base: text(base), mine: text(mine), theirs: text(theirs)});
      const isKept = (name: string) => !base.includes(name) || (mine.includes(name) && theirs.includes(name));
      expect(usersOf(merged.text).sort()).toEqual([...new Set([...mine, ...theirs, 'z'])].filter(isKept).sort());
      expect(merged.conflicts).toEqual([]);
    }),
    {seed: 96, numRuns: 100},
  );
});

it('reads back any backlog, and takes no other text for one', () => {
  const entry = fc.record({
    reason: fc.constantFrom('held' as const, 'skipped' as const, 'unfinished' as const),
    hosts: fc.constantFrom(['s1'], ['n01', 'n02', 'login']),
    applied: fc.nat(999),
    settings: fc.array(fc.constantFrom('users[kim]', '…')),
  });
  fc.assert(
    fc.property(fc.record({revision: fc.nat(999), entries: fc.array(entry)}), fc.string(), (written, noise) => {
      expect(parseBacklog(backlogText(written))).toEqual(written);
      expect([parseBacklog(noise), parseAppliedRecord(noise)]).toEqual([undefined, undefined]);
    }),
    {seed: 96},
  );
});

it('reads the samples of format 1', () => {
  const sample = (name: string) => readFileSync(new URL(`../../compat/revisions/${name}`, import.meta.url), 'utf8');
  const {run, config} = revisionIn('1-1', sample('1-1'));
  expect([run.operator, config.users?.[0]?.name]).toEqual(['ann@desk', 'kim']);
  expect(parseAppliedRecord(sample('applied-revision'))).toEqual({revision: 12, build: '0123456789abcdef'});
  expect(parseBacklog(sample('backlog'))?.entries[0]).toEqual({
    reason: 'held',
    hosts: ['server3'],
    applied: 11,
    settings: ['users[kim]'],
  });
});

describe('a controller that applies a stored revision', () => {
  const planStored = async (revision: number) => {
    const stored = {revision, uploads: cluster.pathOn('s1', 'uploads')};
    return (await ann.plan({uploads: true}, undefined, 'phases', stored)).result;
  };

  it("uses the files in the revision, not its author's", async () => {
    ann.edit('slurm:\n', 'files: [{source: site.key, to: /etc/site.key}]\nslurm:\n  prolog: prolog.sh\n');
    for (const name of ['prolog.sh', 'site.key']) ann.write('applied\n', name);
    await ann.apply();
    for (const name of ['prolog.sh', 'site.key']) ann.write('not applied\n', name);
    const result = await planStored(2);
    expect(Object.values(seen.context.snapshot.siteFiles)).toEqual([{text: 'applied\n'}]);
    expect(readFileSync(result.plan.steps[0].operation.source, 'utf8')).toBe('applied\n');
    expect(await planStored(1)).toMatchObject({findings: [{code: 'CatchUpOvertaken'}]});
  });

  it('is refused, and names the controllers, if none that has the revision could be read', async () => {
    for (const host of ['s1', 's2']) cluster.down.add(host);
    expect(await planStored(2)).toMatchObject({kind: 'refusal', findings: [{where: 's1'}, {where: 's2'}]});
  });

  it('is refused if a host needs a file that is too large for it', async () => {
    ann.edit('slurm:\n', 'files: [{source: image, to: /opt/image}]\nslurm:\n');
    ann.write('x'.repeat(40_000), 'image');
    await ann.apply();
    expect(await planStored(2)).toMatchObject({findings: [{code: 'CatchUpLacksFile', where: 'n1'}]});
  });
});
