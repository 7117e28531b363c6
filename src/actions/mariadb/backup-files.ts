// Paths and names of the backup script, its units and the backups that it makes.

export const backupScript = '/usr/local/lib/hpcha/backup';
export const backupService = 'hpcha-backup.service';
export const backupTimer = 'hpcha-backup.timer';

/** Holds one empty file per complete backup, with the name of that backup. The host probe reads it. */
export const backupIndex = '/var/lib/hpcha/backups';

/** The database that the backup test creates, restores and drops. */
export const backupTestDatabase = 'hpcha_backup_proof';

/** A backup is named after its UTC time, such as 20261218T023000Z, so names sort by age. */
export const backupNamePattern = /^\d{8}T\d{6}Z$/;
