// Parses and compares Debian package versions. Only the upstream version counts; the epoch and the revision are
// ignored.

/**
 * The upstream version of a package: `1:2.2.4-0.2build1` → [2, 2, 4]. In `20.11.7+really20.11.4-2`, Debian's notation
 * for a downgrade, the second version counts. Returns null if there is no version number.
 */
export function programVersion(packageVersion: string): readonly number[] | null {
  return upstreamVersionText(packageVersion)?.split('.').map(Number) ?? null;
}

function upstreamVersionText(packageVersion: string): string | undefined {
  return /^\d+(?:\.\d+)*/.exec(packageVersion.replace(/^\d+:/, '').replace(/^.*\+really/, ''))?.[0];
}

/** Compares numerically: 10 is later than 9, and 6.2 equals 6.2.0. Returns false if a version cannot be parsed. */
export function isAtLeast(packageVersion: string, minimumVersions: string): boolean {
  const [own, other] = [programVersion(packageVersion), programVersion(minimumVersions)];
  if (own === null || other === null) return false;
  for (let index = 0; index < Math.max(own.length, other.length); index += 1) {
    const difference = (own[index] ?? 0) - (other[index] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** `1:2.2.4-0.2build1` → `2.2.4`. Text that is not a version is returned unchanged. */
export function displayVersion(packageVersion: string): string {
  return upstreamVersionText(packageVersion) ?? packageVersion;
}
