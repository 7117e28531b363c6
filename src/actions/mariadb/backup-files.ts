// Paths and names of the backup script, its units and the backups that it makes.

export const backupProgram = '/usr/local/lib/hpcha/backup';
export const backupService = 'hpcha-backup.service';
export const backupTimer = 'hpcha-backup.timer';

/** One empty file a complete copy, named like it; read by the host probe. */
export const backupIndex = '/var/lib/hpcha/backups';

/** Made and dropped by the proof that copies can be brought back. */
export const backupProof = 'hpcha_backup_proof';

/** UTC, to the second: 20261218T023000Z. Sorted by name is sorted by age. */
export const backupName = /^\d{8}T\d{6}Z$/;
