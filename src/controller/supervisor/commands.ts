// `hpcha-tui slurm-ha COMMAND`: what systemd and the steps of plans run on a controller
// (docs/development/slurm-supervisor.md#commands-on-a-controller).

import {dirname} from 'node:path';
import {leasePaths, supervisorCommand} from '../../base/core/slurm-lease.ts';
import {unlessMissing} from '../../base/core/system-code.ts';
import {type ClusterAccess, openClusterAccess} from './cluster-access.ts';
import {nameSuccessor, readControlRecords, readLeaseRecords, readLostJobs} from './lease/records.ts';
import {emptyState, readStateDirectory, replaceHead} from './replace-head.ts';
import {runSupervisor} from './run-supervisor.ts';
import {errorText} from './runtime.ts';
import {type Generation, generationName} from './state/generation.ts';
import {unpackGeneration} from './state/unpack.ts';
import {runStore} from './store/run-store.ts';
import type {System} from './system/system.ts';

/** Resolves to false where the command is a question and the result is no. */
type Command = {readonly argument?: string; run(access: ClusterAccess, argument: string): Promise<boolean | undefined>};

const switchoverSeconds = 60;

const commands: Readonly<Record<string, Command>> = {
  'has-state': {run: async ({etcd}) => (await readControlRecords(etcd)).head !== null},
  'is-holder': {argument: 'HOST', run: async ({etcd}, host) => (await readLeaseRecords(etcd)).holder?.host === host},
  switchover: {argument: 'HOST', run: switchOver},
  initialize: {argument: 'DIRECTORY', run: initialize},
  import: {argument: 'DIRECTORY', run: importDirectory},
  export: {argument: 'DIRECTORY', run: exportDirectory},
  restore: {argument: 'GENERATION', run: restoreGeneration},
  'empty-queue': {run: async (access) => void (await replaceHead(access, emptyState))},
  'has-no-lost-jobs': {run: async ({etcd}) => (await readLostJobs(etcd)).length === 0},
  'acknowledge-lost-jobs': {argument: 'UNTIL', run: acknowledgeLostJobs},
};

export async function runSupervisorCommand(system: System, [name = '', ...args]: readonly string[]): Promise<number> {
  try {
    if (name === 'supervise') return await runSupervisor(system);
    if (name === 'store') return await runStore(system);
    const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
    if (command !== undefined && args.length === (command.argument === undefined ? 0 : 1))
      return (await command.run(await openClusterAccess(system), args[0] ?? '')) === false ? 1 : 0;
    const forms = Object.entries(commands).map(([each, {argument = ''}]) => `${each} ${argument}`.trim());
    process.stderr.write(`usage: hpcha-tui ${supervisorCommand} supervise | store | ${forms.join(' | ')}\n`);
    return 64;
  } catch (thrown) {
    system.log(errorText(thrown));
    return 70;
  }
}

async function switchOver({system, settings, etcd}: ClusterAccess, host: string): Promise<undefined> {
  if (!settings.voters.some((voter) => voter.host === host && voter.runsSlurmctld))
    throw new Error(`${host} is not a Slurm controller`);
  const withdraw = await nameSuccessor(etcd, host, switchoverSeconds);
  try {
    const deadline = system.now() + switchoverSeconds * 1000;
    while ((await readLeaseRecords(etcd)).holder?.host !== host) {
      if (system.now() > deadline) throw new Error(`${host} did not take the lease within ${switchoverSeconds} s`);
      await system.sleep(200);
    }
  } finally {
    await withdraw();
  }
}

/**
 * Gives a new cluster its first state. A cluster that has had one is never initialized again, even where etcd has
 * forgotten it.
 */
async function initialize(access: ClusterAccess, directory: string): Promise<undefined> {
  const {system} = access;
  if ((await readControlRecords(access.etcd)).head !== null) return;
  const wasImported = (await unlessMissing(system.files.stat(directory)))?.isFile() === true;
  const advice = 'etcd names no saved state, but this cluster has had one. Run: hpcha-tui restore-slurm-state';
  if ((await access.replicas.generations()).length > 0) throw new Error(advice);
  if (wasImported)
    throw new Error(`${advice}. To start a new cluster with an empty queue, delete the file ${directory}`);
  await replaceHead(access, await readStateDirectory(access, directory));
  await markAsImported(system, directory);
}

async function importDirectory(access: ClusterAccess, directory: string): Promise<undefined> {
  const content = await readStateDirectory(access, directory);
  if (content.statePack === null) throw new Error(`${directory} holds no state of Slurm`);
  await replaceHead(access, content);
  await markAsImported(access.system, directory);
}

/** A slurmctld with the old configuration exits when it finds a file in the place of its state directory. */
async function markAsImported(system: System, directory: string): Promise<void> {
  const stamp = new Date(system.wallClock()).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  await system.files.mkdir(dirname(directory), {recursive: true, mode: 0o755});
  await unlessMissing(system.files.rename(directory, `${directory}.imported-${stamp}`));
  await system.files.writeDurably(directory, `Slurm's state is in ${leasePaths.data} on each controller.\n`);
}

/**
 * Writes the last saved generation as an ordinary StateSaveLocation. It replaces the marker of an import, and nothing
 * else.
 */
async function exportDirectory({system, etcd, replicas}: ClusterAccess, directory: string): Promise<undefined> {
  const {head} = await readControlRecords(etcd);
  if (head === null) throw new Error('etcd names no saved state');
  const partial = `${directory}.partial`;
  await system.files.mkdir(dirname(directory), {recursive: true, mode: 0o755});
  await system.files.rm(partial, {recursive: true, force: true});
  await unpackGeneration(system, head, replicas.loadPack, {directory: partial});
  // A witness has no account for Slurm. Its backups are imported again, which does not depend on the owner.
  if (!(await system.run('id', ['slurm'], {reject: false})).failed)
    await system.run('chown', ['-R', 'slurm:', partial]);
  await system.run('sync', ['--file-system', partial]);
  if ((await unlessMissing(system.files.stat(directory)))?.isFile()) await system.files.rm(directory);
  await system.files.rename(partial, directory);
}

async function restoreGeneration(access: ClusterAccess, name: string): Promise<undefined> {
  const isWanted = (generation: Generation): boolean => generationName(generation) === name;
  const generation = (await access.replicas.generations()).find(isWanted);
  if (generation === undefined) throw new Error(`no reachable controller has generation ${name}`);
  // slurmctld would start again at the first job ID, and no dropped job would be reported.
  if (generation.statePack === null) throw new Error(`generation ${name} holds no state of Slurm`);
  await replaceHead(access, generation);
}

/** `until`: the time of the newest report that the operator was shown, in seconds since 1970. */
async function acknowledgeLostJobs({etcd}: ClusterAccess, until: string): Promise<undefined> {
  for (const {key, report} of await readLostJobs(etcd)) if (report.at <= Number(until)) await etcd.remove(key);
}
