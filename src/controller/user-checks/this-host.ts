// What this controller is doing now, as far as it decides which user checks run here.

import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {networkInterfaces} from 'node:os';
import {systemCode} from '../../base/core/system-code.ts';

/** Returns '' if the file is missing, or belongs to a process that has exited. */
export function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (thrown) {
    if (['ENOENT', 'ESRCH'].includes(systemCode(thrown) ?? '')) return '';
    throw thrown;
  }
}

let slurmctldPid: string | undefined;

/**
 * Exactly one controller does, so the checks that concern the whole cluster run there. Users can give their processes
 * any name, so the owner is compared too, unless the account is in a directory, whose lookup could hang.
 */
export function runsSlurmctld(passwd = '/etc/passwd'): boolean {
  const isOfSlurm = (pid: string): boolean => {
    const uid = /^slurm:[^:]*:(\d+):/m.exec(textOf(passwd))?.[1];
    const owner = /^Uid:\s+(\d+)/m.exec(textOf(`/proc/${pid}/status`))?.[1];
    return uid === undefined || owner === uid || owner === '0';
  };
  const isSlurmctld = (pid: string): boolean =>
    /^\d+$/.test(pid) && textOf(`/proc/${pid}/comm`) === 'slurmctld\n' && isOfSlurm(pid);
  if (slurmctldPid === undefined || !isSlurmctld(slurmctldPid)) slurmctldPid = readdirSync('/proc').find(isSlurmctld);
  return slurmctldPid !== undefined;
}

export function holdsAddress(address: string): boolean {
  return Object.values(networkInterfaces()).some((list) => list?.some((each) => each.address === address));
}

export function isMounted(path: string): boolean {
  return textOf('/proc/self/mounts').includes(` ${path} `);
}

const maxHeartbeatAgeMs = 60_000;

/** Whether a run holds the cluster lock. A lock without a heartbeat must not suspend the checks for good. */
export function isOperationRunning(): boolean {
  if (!existsSync('/run/hpcha/op.json')) return false;
  const heartbeat = statSync('/run/hpcha/op.beat', {throwIfNoEntry: false});
  return heartbeat !== undefined && Date.now() - heartbeat.mtimeMs < maxHeartbeatAgeMs;
}
