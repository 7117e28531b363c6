// `restore --all --from DUMP` rebuilds a cluster that has no restic repository, with its secrets and Slurm's state.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {bareSnapshot, codesOf, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

const from = '20261218T023000Z';
const config = configWith(3);
const plan = (input: ActionInput, snapshot: Snapshot, given = config) =>
  plannerOf('restore-cluster').plan({snapshot, config: given, input, overrides: []});
const begunOn = (host: string, address: string) =>
  withReadings(bareSnapshot(config), 'survey', {
    [host]: seen(survey(address, {underWay: [`restore+all+from_${from}`]})),
  });

it('the first run verifies the dump and restores the secrets on the controller that has it', () => {
  const {stages, steps, continues} = planOf(plan({from, host: 'server2'}, bareSnapshot(config)));
  expect([stages.map(({id}) => id), continues]).toEqual([['restore-look', 'restore-unmount', 'restore-secrets'], true]);
  expect(new Set(steps.filter(({stage}) => stage !== 'restore-unmount').map(({on}) => on))).toEqual(
    new Set(['server2']),
  );
});

it("the second run loads the databases and Slurm's state there, before the state is imported", () => {
  const {stages, steps} = planOf(plan({from}, begunOn('server2', '10.0.0.102')));
  expect(stages.map(({id}) => id).join(' ')).toMatch(
    /mariadb-accounts .* restore-data slurm-state-stop slurm-state .* finished$/,
  );
  expect(steps.filter(({stage}) => stage === 'restore-data').map(({on, title}) => `${on} ${title}`)).toEqual([
    'server2 restore databases',
    'server2 restore slurm',
  ]);
});

it('it is refused on a deployed cluster, without a source, and with another dump than it began with', () => {
  expect(codesOf(plan({from}, servingCluster()))).toEqual(['RestoreNotBare@cluster']);
  expect(codesOf(plan({}, bareSnapshot(config)))).toEqual(['RestoreNoSource@cluster']);
  expect(plan({from: '20261219T023000Z'}, begunOn('server1', '10.0.0.101'))).toMatchObject({
    findings: [{code: 'WorkUnfinished', params: {command: `restore --all --from ${from}`}}],
  });
});

it("the step for Slurm unpacks the dump's state, with its next job ID, into the configured directory", () => {
  const root = mkdtempSync(join(tmpdir(), 'hpcha-dump-'));
  onTestFinished(() => rmSync(root, {recursive: true}));
  const dump = join(root, 'backups/server1', from);
  for (const directory of [dump, join(root, 'old/state')]) mkdirSync(directory, {recursive: true});
  writeFileSync(join(root, 'old/state/job_state'), 'next job 4711');
  execFileSync('tar', ['-czf', join(dump, 'slurm-state.tar.gz'), '-C', root, 'old/state']);
  const local = configWith(3, {backup: {path: join(root, 'backups')}, storage: {slurm_state: join(root, 'new/state')}});
  const {steps} = planOf(plan({from}, begunOn('server1', '10.0.0.101'), local));
  const operation = steps.find(({title}) => String(title) === 'restore slurm')?.operation;
  const argv = operation?.kind === 'exec' ? operation.argv : [];
  execFileSync('bash', argv.slice(argv.indexOf('bash') + 1));
  expect(readFileSync(join(root, 'new/state/job_state'), 'utf8')).toBe('next job 4711');
});
