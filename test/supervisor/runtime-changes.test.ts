// A new slurmctld keeps the changes made with scontrol only if they were saved with the current slurm.conf.

import {cpSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, test} from 'vitest';
import {
  digestSlurmConf,
  forgetConfiguration,
  prepareRecovery,
} from '../../src/controller/supervisor/active/runtime-changes.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {temporaryDirectory} from './support.ts';

/** A slurmctld has started with the configuration `first`, and has then saved these files. */
async function afterTerm(saved = ['node_state', 'part_state']) {
  const directory = temporaryDirectory();
  for (const name of ['node_state', 'part_state']) writeFileSync(join(directory, name), 'inherited');
  expect(await prepareRecovery(linux, directory, 'first', true)).toBe(false);
  for (const name of saved) writeFileSync(join(directory, name), 'saved');
  return directory;
}

test('two failovers in a row keep the changes, even if nothing is saved between them', async () => {
  const directory = await afterTerm();
  expect(await prepareRecovery(linux, directory, 'first', true)).toBe(true);
  expect(await prepareRecovery(linux, directory, 'first', true)).toBe(true);
});

test('a new slurm.conf is applied, also by the successor of a slurmctld that saved nothing', async () => {
  const directory = await afterTerm();
  expect(await prepareRecovery(linux, directory, 'second', true)).toBe(false);
  expect(await prepareRecovery(linux, directory, 'second', true)).toBe(false);
});

test.each(['node_state', 'part_state'])('slurm.conf is applied if only %s was saved with it', async (name) => {
  expect(await prepareRecovery(linux, await afterTerm([name]), 'first', true)).toBe(false);
});

test('slurm.conf is applied after the whole cluster was down', async () => {
  expect(await prepareRecovery(linux, await afterTerm(), 'first', false)).toBe(false);
});

test('slurm.conf is applied if it was edited and then restored', async () => {
  const directory = await afterTerm();
  await forgetConfiguration(linux, directory);
  expect(await prepareRecovery(linux, directory, 'first', true)).toBe(false);
});

test('a record of format 1 is read', async () => {
  const directory = await afterTerm();
  cpSync(join(import.meta.dirname, '../fixtures/slurm-configuration-1.txt'), join(directory, 'hpcha_configuration'));
  expect(await prepareRecovery(linux, directory, 'a'.repeat(64), true)).toBe(true);
});

test('the digest covers the included files, and survives a cycle and a missing file', async () => {
  const directory = temporaryDirectory();
  const digestWith = (partitions: string) => {
    writeFileSync(join(directory, 'slurm.conf'), 'ClusterName=a\ninclude parts.conf # ours\nInclude /missing.conf\n');
    writeFileSync(join(directory, 'parts.conf'), `${partitions}\nInclude ${directory}/slurm.conf\n`);
    return digestSlurmConf(linux, join(directory, 'slurm.conf'));
  };
  const first = await digestWith('PartitionName=a');
  expect(await digestWith('PartitionName=b')).not.toBe(first);
  expect(await digestWith('PartitionName=a')).toBe(first);
});
