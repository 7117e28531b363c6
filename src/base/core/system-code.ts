// Reads the code that Node.js attaches to its errors.

/** Returns a code such as ENOENT or ECONNREFUSED, if the thrown value has one. */
export function systemCode(thrown: unknown): string | undefined {
  if (typeof thrown !== 'object' || thrown === null || !('code' in thrown)) return undefined;
  return typeof thrown.code === 'string' ? thrown.code : undefined;
}
