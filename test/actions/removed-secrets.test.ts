// A host that leaves the cluster loses the cluster's secrets, or the plan says how to replace them.

import {matchesGlob} from 'node:path';
import {expect, it} from 'vitest';
import {shellProgram} from '../../src/actions/command-operations.ts';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {secretsIn} from '../../src/base/core/secret.ts';
import {bareSnapshot, configOf, lost, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {lifecyclePlans, samplePlans} from './support/sample-plans.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';
import {expectWords, findingOf} from './support/words.ts';

const [, , deleteProgram] = shellProgram('uninstall/delete');

function deletedOn(host: string, {steps}: Plan): readonly string[] {
  return steps.flatMap(({on, operation}) => {
    const index = on === host && operation.kind === 'exec' ? operation.argv.indexOf(deleteProgram) : -1;
    return index < 0 ? [] : operation.argv.slice(index + 3);
  });
}

const isDeleted = (patterns: readonly string[], path: string) =>
  patterns.some((each) => matchesGlob(path, each) || matchesGlob(path, `${each}/**`));

function removeNode(reading = seen(survey('10.0.0.202'))) {
  const config = configWith(3);
  const compute_nodes = config.nodes.compute_nodes.flatMap((node) => [
    node,
    {...node, hostname: 'node002', ip_address: '10.0.0.202'},
  ]);
  return plannerOf('node').plan({
    snapshot: withReadings(servingCluster(), 'survey', {node002: reading}),
    config: {...config, nodes: {...config.nodes, compute_nodes}},
    input: {goes: 'node002'},
    overrides: [],
  });
}

const removeController = lifecyclePlans['node remove, a live controller'];

async function secretFilesOn(host: string): Promise<readonly string[]> {
  const config = configOf(3, {
    storage: {gluster: {brick_path: '/brick', volume_name: 'data_volume', tls: true}},
    alerts: {
      channels: [{type: 'email', smtp_host: 'mail', from: 'a@b.org', to: ['c@b.org'], user: 'u', password: 'secret'}],
    },
  });
  const input = {from: 0, to: 7};
  const withOptions = planOf(plannerOf('phases').plan({snapshot: bareSnapshot(config), config, input, overrides: []}));
  const samples = Object.entries(samplePlans).flatMap(([name, plan]) => (/^(setup|rotate)/.test(name) ? plan() : []));
  const files = [withOptions, ...(await Promise.all(samples))]
    .flatMap(({steps}) => steps.filter(({on}) => on === host))
    .flatMap(filesWrittenBy);
  return [...new Set(files.filter(({content}) => secretsIn(content).length > 0).map(({path}) => path))];
}

it('deletes every file of a removed controller into which setup or rotate writes a secret', async () => {
  const deleted = deletedOn('server3', removeController());
  const writtenByPrograms = [
    '/etc/hpcha/revisions/1',
    '/etc/mysql/hpcha-tls/host.key',
    '/var/lib/hpcha/written/slurmdbd.conf',
    '/var/lib/hpcha/adopt/before.tar',
    '/var/lib/hpcha/user-checks/id_ed25519',
  ];
  const files = [...(await secretFilesOn('server1')), ...writtenByPrograms];
  expect(files).toEqual(expect.arrayContaining(['/etc/hpcha-job-mail/password', '/etc/slurm/slurmdbd.conf']));
  expect(files.filter((path) => !isDeleted(deleted, path))).toEqual([]);
}, 60_000);

it('deletes those of a removed compute node too, and stops munge, which has the key in memory', async () => {
  const plan = planOf(removeNode());
  const files = await secretFilesOn('node001');
  expect(files).toEqual(expect.arrayContaining(['/etc/munge/munge.key', '/etc/hpcha-gluster/authority.pem']));
  expect(files.filter((path) => !isDeleted(deletedOn('node002', plan), path))).toEqual([]);
  const titles = plan.steps.filter(({stage}) => stage === 'members-secrets').map(({title}) => String(title));
  expect(titles).toEqual(expect.arrayContaining(['stop and disable munge', 'disconnect from the directory']));
  expect(plan.notes.map(({code}) => code)).not.toContain('MembersKeepSecrets');
}, 60_000);

it('keeps the data, and the files by which a later uninstall recognises the services', () => {
  const deleted = deletedOn('server3', removeController());
  const kept = [
    '/brick/thesis',
    '/var/lib/mysql/ibdata1',
    '/var/lib/redis/dump.rdb',
    '/var/lib/hpcha-slurm.img',
    '/var/backups/hpcha/server3',
    '/etc/hpcha/my_multihead_cluster.yaml',
    '/etc/slurm/slurm.conf',
  ];
  expect(kept.filter((path) => isDeleted(deleted, path))).toEqual([]);
});

it('deletes the secrets last and only on the removed host, so that a failed removal can be abandoned', () => {
  const {stages, steps} = removeController();
  expect(stages.at(-1)?.id).toBe('members-secrets');
  expect(new Set(steps.filter(({stage}) => stage === 'members-secrets').map(({on}) => on))).toEqual(
    new Set(['server3']),
  );
});

it('names the rotations for an unreachable compute node', () => {
  const note = findingOf(removeNode(lost('off')), 'MembersKeepSecrets');
  expect(note.params).toEqual({hosts: 'node002', commands: 'hpcha-tui rotate munge; hpcha-tui rotate catch-up'});
  expectWords(note, {en: [/cannot be deleted from node002/, /rotate munge/], ko: [/node002/, /rotate munge/]});
});

it('deletes nothing if another host has the address of the removed one', () => {
  const result = removeNode(seen(survey('10.0.0.202', {hostname: 'fileserver'})));
  expect(deletedOn('node002', planOf(result))).toEqual([]);
  expect(findingOf(result, 'MembersKeepSecrets').params).toMatchObject({hosts: 'node002'});
});

it('names every rotation that the cluster has for a dead controller', () => {
  const input = {comes: 'server4', goes: 'server3'};
  const result = plannerOf('node').plan({snapshot: withThirdDead(), config: configWith(4), input, overrides: []});
  const commands = String(findingOf(result, 'MembersKeepSecrets').params['commands']);
  for (const name of ['database', 'redis', 'munge', 'web', 'slurm-ca', 'galera-ca'])
    expect(commands).toContain(`rotate ${name};`);
});
