// The stages that check the newest local backup of each controller: whether it is complete, and whether it restores.

import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {verifyCommand} from '../command-operations.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {installBackupScript} from './backup.ts';
import {backupScript} from './backup-files.ts';
import {backupTimeoutMs} from './backup-steps.ts';

function onEach(id: string, title: Text, hosts: readonly HostName[], verb: string): PlanFragment {
  const operation = verifyCommand([backupScript, verb]);
  return stageFragment(
    id,
    title,
    hosts.map((on) => ({on, title, operation, timeoutMs: backupTimeoutMs})),
  );
}

/** This comes last in a plan, so that one bad object fails the run only after everything else is saved. */
export function checkBackupsComplete(hosts: readonly HostName[]): PlanFragment {
  return onEach('backup-problems', t('check that nothing was skipped'), hosts, 'problems');
}

export function verifyNewestBackups(hosts: readonly HostName[], config: ClusterConfig): PlanFragment {
  if (hosts.length === 0) return noStages;
  return inSequence(
    installBackupScript(hosts, config),
    onEach('backup-verify', t('restore the newest dump into a temporary server'), hosts, 'verify'),
  );
}
