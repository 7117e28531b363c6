// Deep equality for the plain data in plans. It allocates nothing, because a large plan needs millions of comparisons.

/** Compares two values deeply, ignoring the top-level members named in `except`. */
export function isDeepEqual(one: unknown, other: unknown, except?: readonly string[]): boolean {
  if (one === other) return true;
  if (!isObject(one) || !isObject(other)) return false;
  if (Array.isArray(one) && Array.isArray(other)) return areSame(one, other);
  let members = 0;
  for (const key in one) {
    if (one[key] !== other[key] && !except?.includes(key) && !isDeepEqual(one[key], other[key])) return false;
    members += 1;
  }
  for (const _ in other) members -= 1;
  return members === 0;
}

function areSame(one: readonly unknown[], other: readonly unknown[]): boolean {
  for (let at = 0; at < one.length; at += 1) if (!isDeepEqual(one[at], other[at])) return false;
  return one.length === other.length;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
