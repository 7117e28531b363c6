// What `backup` and `restore` share: the step that takes a backup, and the controllers on which it may run.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {galeraEvidence, isSynced} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {neverSkip} from '../command-operations.ts';
import {check, step} from '../step.ts';
import {backupIndex, backupScript} from './backup-files.ts';

/** Allows for a large accounting database on slow disks. */
export const backupTimeoutMs = 4 * 3_600_000;

/** The controllers whose database is Synced, in column order. Any other controller may have stale data. */
export function syncedControllers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return galeraEvidence(snapshot, config).flatMap((each) =>
    each.kind === 'seen' && isSynced(each.facts) ? [each.host] : [],
  );
}

export function backupsOn(snapshot: Snapshot, host: HostName): readonly string[] {
  return readingValue(readingOf(snapshot, 'host', host))?.backups ?? [];
}

/** `protectedBackup` names a backup that is not rotated out, even if it is the oldest one. */
export function takeBackupStep(stage: string, on: HostName, title: Text, protectedBackup?: string): Step {
  return step({
    stage,
    on,
    title,
    operation: {
      kind: 'exec',
      argv: [backupScript, 'take', ...(protectedBackup === undefined ? [] : [protectedBackup])],
      unless: neverSkip,
      tells: true,
    },
    before: [check('galera-synced')],
    after: [check('file-fresh', {path: backupIndex, seconds: 120})],
    timeoutMs: backupTimeoutMs,
  });
}

export function backupFinding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  params: FindingParams<Code>,
): Finding {
  return asFinding({code, level, where: 'cluster', service: 'mariadb', params});
}
