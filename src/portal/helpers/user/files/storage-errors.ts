// Maps file system errors to refusals that a user can understand.

import {isHpchaError} from '../../../../base/core/error.ts';
import {systemCode} from '../../../../base/core/system-code.ts';
import type {RefusalCode} from '../../../../base/text/web/refusals.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';

const refusals: Readonly<Record<string, RefusalCode>> = {
  ENOENT: 'path-missing',
  EACCES: 'path-denied',
  EPERM: 'path-denied',
  EROFS: 'path-denied',
  EEXIST: 'path-exists',
  ENOTDIR: 'not-a-folder',
  EISDIR: 'not-a-file',
  // O_NOFOLLOW reports this if the last component has been replaced with a symlink.
  ELOOP: 'not-a-file',
  ENXIO: 'not-a-file',
  ENOTEMPTY: 'folder-not-empty',
  EINVAL: 'folder-into-itself',
  ENAMETOOLONG: 'name-too-long',
  EXDEV: 'other-file-system',
  ENOSPC: 'storage-full',
  EDQUOT: 'quota-exceeded',
  EFBIG: 'quota-exceeded',
};

/** Maps an error to a refusal. Gluster's own failures, such as ENOTCONN, EIO and ESTALE, become `storage-failed`. */
export function storageFailure(thrown: unknown, account: string): Error {
  if (isHpchaError(thrown)) return thrown;
  const errno = systemCode(thrown);
  if (errno === undefined) return thrown instanceof Error ? thrown : new Error(String(thrown));
  const code = refusals[errno] ?? 'storage-failed';
  return new WebRefusal(code, {account, why: errno}, {where: 'hpcha-as', cause: thrown});
}
