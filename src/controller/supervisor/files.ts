// Tells a file that does not exist from one that cannot be read.

import {systemCode} from '../../base/core/system-code.ts';

/**
 * Resolves to null only for ENOENT. Every other error is passed on, because an unreadable state is not an absent one.
 */
export async function unlessMissing<T>(operation: Promise<T>): Promise<T | null> {
  try {
    return await operation;
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw thrown;
  }
}
