// Parses and compares Debian package versions. Only the upstream version counts; the epoch and the revision are
// ignored.

/**
 * The program's own version in a package's: `1:2.2.4-0.2build1` → 2.2.4. `20.11.7+really20.11.4-2` is the older one that its maintainers
 * went back to (Debian's way of writing it). Null where no number stands there.
 */
export function programVersion(packageVersion: string): readonly number[] | null {
  return digitsOf(packageVersion)?.split('.').map(Number) ?? null;
}

function digitsOf(packageVersion: string): string | undefined {
  return /^\d+(?:\.\d+)*/.exec(packageVersion.replace(/^\d+:/, '').replace(/^.*\+really/, ''))?.[0];
}

/** Whether a program is that version or a later one: 10 is later than 9, and 6.2 the same as 6.2.0. One that cannot be read is not. */
export function isAtLeast(packageVersion: string, least: string): boolean {
  const [own, other] = [programVersion(packageVersion), programVersion(least)];
  if (own === null || other === null) return false;
  for (let index = 0; index < Math.max(own.length, other.length); index += 1) {
    const difference = (own[index] ?? 0) - (other[index] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** `1:2.2.4-0.2build1` → `2.2.4`; what is no version stays as it is. */
export function shownVersion(packageVersion: string): string {
  return digitsOf(packageVersion) ?? packageVersion;
}
