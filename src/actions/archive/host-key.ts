// Checks that the controllers know the host key of an SFTP repository, before a deployment changes anything.

import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {timeouts} from '../timeouts.ts';
import {snapshotHosts} from './deploy.ts';

/** `phase` is the first phase of the run. */
export function checkSftpHostKey(config: ClusterConfig, phase: number): PlanFragment {
  const destination = sshDestination(config.backup.repository ?? '');
  const mayInstallKey = config.files?.some(({to}) => /^\/(root|etc\/ssh)(\/|$)/.test(to));
  if (destination === undefined || (phase === 0 && mayInstallKey)) return noStages;
  const title = t('check the host key of the SFTP server');
  const operation = verifyCommand(shellProgram('backup/host-key', destination));
  const steps = snapshotHosts(config).map((on) => ({on, title, operation, timeoutMs: timeouts.unit}));
  return stageFragment('archive-host-key', title, steps, {phase});
}

/** restic accepts `sftp:USER@HOST:PATH` and `sftp://USER@HOST:PORT/PATH`. */
function sshDestination(repository: string): string | undefined {
  const authority = /^sftp:\/\/([^/]+)/.exec(repository)?.[1];
  return authority === undefined ? /^sftp:([^:]+):/.exec(repository)?.[1] : `ssh://${authority}`;
}
