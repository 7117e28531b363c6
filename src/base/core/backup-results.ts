// The results that programs/backup/common.sh records as empty files named `.KIND.ASPECT.RESULT.TIME`.

/** A backup is named after its UTC time, such as 20261218T023000Z, so names sort by age. */
export const backupNamePattern = /^\d{8}T\d{6}Z$/;

export type BackupKind = 'dump' | 'snapshot';

export type BackupResult = {
  readonly kind: BackupKind;
  /** `content`: whether everything was saved. `restore`: whether it could be restored into a temporary server. */
  readonly aspect: 'content' | 'restore';
  readonly passed: boolean;
  /** A UTC time such as 20261218T023000Z, so that times sort as text. */
  readonly time: string;
};

/** Returns undefined for any other file name. */
export function parseBackupResult(name: string): BackupResult | undefined {
  const [, kind, aspect, result, time] = /^\.(\w+)\.(\w+)\.(ok|failed)\.(\d{8}T\d{6}Z)$/.exec(name) ?? [];
  if (kind !== 'dump' && kind !== 'snapshot') return undefined;
  if ((aspect !== 'content' && aspect !== 'restore') || time === undefined) return undefined;
  return {kind, aspect, passed: result === 'ok', time};
}

/** Converts a backup name such as 20261218T023000Z to milliseconds. Returns NaN for any other name. */
export function backupTime(name: string): number {
  return Date.parse(name.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z'));
}
