// What a campaign keeps on the cluster: a table, a Redis set, a shared directory, jobs and a log of job starts.

import {dirname} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {
  allHosts,
  type Campaign,
  dataFunction,
  JOB_LOG,
  JOB_NAME_PREFIX,
  LOAD_USER,
  LOCAL_DIRECTORY,
  runOn,
} from './campaign-context.ts';
import {readQueue} from './final-state.ts';
import {stopLoad} from './load.ts';
import {setFrozen} from './machine-faults.ts';
import {dropPackets} from './network-faults.ts';

/** A campaign that was killed leaves its faults and its load behind. */
export async function removeLeftoverFaults(campaign: Campaign): Promise<void> {
  await dropPackets(campaign.lab, []);
  for (const host of allHosts(campaign)) {
    await setFrozen(campaign, host, false);
    await stopLoad(campaign, host);
    await runOn(campaign, host, ['rm', '-rf', LOCAL_DIRECTORY]);
  }
}

export async function createWorkspace(campaign: Campaign): Promise<void> {
  const {controllers, nodes, sharedDirectory} = campaign;
  await removeWorkspace(campaign);
  const table = 'CREATE DATABASE hpcha_chaos; CREATE TABLE hpcha_chaos.written (id VARCHAR(100) PRIMARY KEY)';
  await runOn(campaign, controllers[0], ['mariadb', '-e', table]);
  await runOn(campaign, controllers[0], [
    'install',
    '-d',
    '-o',
    LOAD_USER,
    sharedDirectory,
    `${sharedDirectory}/unsynced`,
  ]);
  for (const node of nodes) {
    await runOn(campaign, node, ['install', '-d', '-o', LOAD_USER, LOCAL_DIRECTORY]);
    await runOn(campaign, node, ['install', '-o', LOAD_USER, '-m', '0644', '/dev/null', JOB_LOG]);
    await runOn(campaign, node, ['sync', '--file-system', JOB_LOG]);
  }
}

/** Also removes what earlier campaigns left. */
export async function removeWorkspace(campaign: Campaign): Promise<void> {
  const [controller] = campaign.controllers;
  const queue = await readQueue(campaign);
  if ('error' in queue) throw new HpchaError({code: 'command', where: queue.host, what: `squeue: ${queue.error}`});
  const ids = queue.items
    .filter(({key, state}) => key.startsWith(JOB_NAME_PREFIX) && ['PENDING', 'RUNNING'].includes(state))
    .map(({jobId}) => String(jobId));
  if (ids.length > 0) await runOn(campaign, controller, ['scancel', '--quiet', ...ids], 120);
  await runOn(campaign, controller, ['mariadb', '-e', 'DROP DATABASE IF EXISTS hpcha_chaos']);
  // The master deletes the key, and the replicas refuse.
  for (const host of campaign.controllers) await runOn(campaign, host, dataFunction('ask_redis', 'DEL hpcha-chaos'));
  await runOn(campaign, controller, ['rm', '-rf', '--one-file-system', dirname(campaign.sharedDirectory)], 180);
}
