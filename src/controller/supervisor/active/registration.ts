// Decides when slurmctld has to restart because slurmdbd does not have it registered.
//
// In Slurm 20.11 and 22.05, slurmdbd sends changes of users and limits only to the registered controller. A slurmctld
// registers once for each connection, so it does not notice when that fails, or when a replaced slurmctld overwrites
// the entry. A restart both registers it again and loads the changes that it missed.

import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {parseClusterRow} from '../../../base/core/slurm-registration.ts';
import type {System} from '../system/system.ts';

export type Registration = 'own' | 'other' | 'none' | 'unknown';

/**
 * After a broken connection the entry is empty until slurmctld sends its next record, which an idle one does every
 * five minutes. Another controller's entry is normal only just after a failover.
 */
const patienceMs = {other: 60_000, none: 360_000};

/** Where a restart did not help, the next one is unlikely to. */
const retryAfterMs = 3_600_000;

export async function readRegistration(
  system: System,
  settings: SupervisorSettings,
  clusterName: string,
): Promise<Registration> {
  const args = ['--noheader', '--parsable2', 'list', 'cluster', `names=${clusterName}`, 'format=cluster,controlhost'];
  const options = {env: {SLURM_CONF: settings.slurmConf}, reject: false, timeout: 5000, killSignal: 'SIGKILL'} as const;
  const {stdout} = await system.run(`${settings.bin}sacctmgr`, args, options);
  return classifyRegistration(stdout, clusterName, settings);
}

/**
 * slurmdbd records the source address of the connection, which may be loopback or a second network. So an address
 * counts as this host's unless it is known to be another controller's.
 */
export function classifyRegistration(
  output: string,
  clusterName: string,
  {host, voters}: Pick<SupervisorSettings, 'host' | 'voters'>,
): Registration {
  const row = parseClusterRow(output, clusterName);
  if (row === null) return 'unknown';
  if (row.controlHost === null) return 'none';
  return voters.some((voter) => voter.host !== host && voter.address === row.controlHost) ? 'other' : 'own';
}

/** It outlives the terms of one supervisor, so that it remembers a restart that did not help. */
export class RegistrationWatch {
  #last: {readonly registration: Registration; readonly since: number} = {registration: 'unknown', since: 0};
  #restartedAt = Number.NEGATIVE_INFINITY;

  beginTerm(): void {
    this.#last = {registration: 'unknown', since: 0};
  }

  /** Returns true once where slurmctld should restart now. */
  observe(registration: Registration, now: number): boolean {
    if (registration !== this.#last.registration) this.#last = {registration, since: now};
    if (registration === 'own') this.#restartedAt = Number.NEGATIVE_INFINITY;
    if (registration === 'own' || registration === 'unknown') return false;
    const hasPersisted = now - this.#last.since >= patienceMs[registration];
    const mayRetry = now - this.#restartedAt >= retryAfterMs;
    if (hasPersisted && mayRetry) this.#restartedAt = now;
    return hasPersisted && mayRetry;
  }
}
