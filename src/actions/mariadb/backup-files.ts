// Paths and names of the backup script, its units and the backups that it makes.

import {programText} from '../../assets.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';

export const backupScript = '/usr/local/lib/hpcha/backup';
/**
 * The executable that the backup script runs. `backup` and `restore` install it together with the script, and must not
 * replace the executable of the running services. `setup` makes it a hard link to that one.
 */
export const backupProgram = '/usr/local/lib/hpcha/backup-decisions';
export const backupService = 'hpcha-backup.service';
export const backupTimer = 'hpcha-backup.timer';

/** The host probe reads this. It has an empty file per backup, and per result (`src/base/core/backup-results.ts`). */
export const backupIndex = '/var/lib/hpcha/backups';

/** `backup.path` may be a shared mount, so each controller uses its own subdirectory. */
export function backupDirectory(config: ClusterConfig, host: HostName): string {
  return `${config.backup.path}/${host}`;
}

/** The database that the backup test creates, restores and drops. */
export const backupTestDatabase = 'hpcha_backup_proof';

/** The shell functions of these files in `programs/backup/`, after the shared ones. */
export function backupFunctions(...names: readonly string[]): string {
  return ['common', ...names].map((name) => programText(`backup/${name}.sh`)).join('\n\n');
}

/** The program text that the template of the backup script needs. */
export function backupPrograms(): {readonly functions: string; readonly splitDump: string} {
  return {
    functions: backupFunctions('dump', 'settings', 'load', 'verify'),
    splitDump: programText('backup/split-dump.pl'),
  };
}
