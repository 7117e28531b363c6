// Distinguishes a missing file or process from other errors.

import {stat} from 'node:fs/promises';
import {systemCode} from '../base/core/system-code.ts';

/** ENOENT, ENODEV (a file of a removed cgroup) and ESRCH all mean that the object no longer exists. */
export function isMissing(error: unknown): boolean {
  const code = systemCode(error);
  return code === 'ENOENT' || code === 'ENODEV' || code === 'ESRCH';
}

export async function fileExists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    (error: unknown) => {
      if (isMissing(error)) return false;
      throw error;
    },
  );
}
