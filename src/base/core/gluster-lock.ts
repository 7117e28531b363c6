// Recognizes that a gluster command did nothing because another client held the lock of the pool
// (docs/development/services.md#gluster-thresholds).

export function reportsGlusterLock(output: string): boolean {
  return /Another transaction is in progress|Locking failed|Another operation is in progress/i.test(output);
}
