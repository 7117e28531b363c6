// Reads the code that Node.js attaches to its errors.

/** libuv has no names for these numbers of Linux, so Node's code for them is "Unknown system error -116". */
const unnamedErrors: ReadonlyMap<unknown, string> = new Map([
  [-116, 'ESTALE'],
  [-122, 'EDQUOT'],
]);

/** Returns a code such as ENOENT or ECONNREFUSED, if the thrown value has one. */
export function systemCode(thrown: unknown): string | undefined {
  if (typeof thrown !== 'object' || thrown === null || !('code' in thrown) || typeof thrown.code !== 'string')
    return undefined;
  return ('errno' in thrown ? unnamedErrors.get(thrown.errno) : undefined) ?? thrown.code;
}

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
