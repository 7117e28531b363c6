// Parses one controller's Slurm output: `scontrol ping`, the heartbeat file, the mount table and the unit's
// dependencies.

import {HpchaError} from '../../base/core/error.ts';
import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import {t} from '../../base/text/phrases.ts';

/**
 * Parses lines such as `Slurmctld(primary) at h1 is UP`. The role is `(backup)` with two controllers, and `(backup1)`,
 * `(backup2)` with more.
 * If the ping timed out, `waitingFor` lists the controllers in ping order. The first one missing from the output did
 * not respond, and nothing is known about those after it.
 */
export function parsePing(
  text: string,
  where: string,
  waitingFor: readonly string[] = [],
): NonNullable<SlurmFacts['ping']> {
  const pings = [...text.matchAll(/^Slurmctld\(([a-z]+\d*)\) at (\S+) is (UP|DOWN)/gm)].map(
    ([, role = '', host = '', state]) => ({role, host, up: state === 'UP'}),
  );
  const unresponsive = waitingFor[pings.length];
  if (unresponsive !== undefined)
    return [...pings, {role: pings.length === 0 ? 'primary' : `backup${pings.length}`, host: unresponsive, up: false}];
  if (pings.length === 0) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('scontrol ping listed no controller: {said}', {said: text.slice(0, 200)}),
    });
  }
  return pings;
}

/** Parses time and index from `od -An -v -tx1` of the heartbeat file. `now` is the reading host's clock in seconds. */
export function parseHeartbeat(text: string, now: number, where: string): NonNullable<SlurmFacts['heartbeat']> {
  const bytes = text.trim().split(/\s+/);
  if (bytes.length !== 16 || bytes.some((byte) => !/^[0-9a-f]{2}$/.test(byte))) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('the heartbeat file has {count} of 16 bytes', {count: text.trim() === '' ? 0 : bytes.length}),
    });
  }
  if (!Number.isFinite(now)) throw new HpchaError({code: 'parse', where, what: t('date did not print a valid time')});
  const writtenAt = Number(BigInt(`0x${bytes.slice(0, 8).join('')}`));
  const index = Number(BigInt(`0x${bytes.slice(8).join('')}`));
  return {index, writtenAt, ageSeconds: Math.round((now - writtenAt) * 10) / 10, digest: bytes.join('')};
}

/** Returns the filesystem type of a path from the longest mount point above it. The last mount on a point wins. */
export function filesystemTypeAt(mounts: string, path: string): string | null {
  let best: {readonly point: string; readonly fstype: string} | null = null;
  for (const line of mounts.split('\n')) {
    const [, rawPoint, fstype] = line.split(' ');
    if (rawPoint === undefined || fstype === undefined) continue;
    const point = rawPoint.replace(/\\([0-7]{3})/g, (_, octal: string) =>
      String.fromCharCode(Number.parseInt(octal, 8)),
    );
    const holds = point === '/' || path === point || path.startsWith(`${point}/`);
    if (holds && (best === null || point.length >= best.point.length)) best = {point, fstype};
  }
  return best?.fstype ?? null;
}

/** Parses sha256sum's `DIGEST PATH`. */
export function parseDigest(text: string): string | null {
  return /^\\?([0-9a-f]{64}) /.exec(text)?.[1] ?? null;
}

/** Parses `slurm-wlm 22.05.8` or `slurm 24.11.3`. */
export function parseVersion(text: string): string | null {
  return /^slurm\S*\s+(\S+)/m.exec(text)?.[1] ?? null;
}

/** Returns the values of RequiresMountsFor=, Requires= and BindsTo=. Null without ExecStart=, when no file was read. */
export function parseUnitDependencies(text: string): readonly string[] | null {
  const pairs = text.split('\n').flatMap((line): readonly (readonly [string, string])[] => {
    const cut = line.indexOf('=');
    return cut < 0 ? [] : [[line.slice(0, cut), line.slice(cut + 1).trim()]];
  });
  if (!pairs.some(([key]) => key === 'ExecStart')) return null;
  return pairs.flatMap(([key, value]) => (key === 'ExecStart' ? [] : value.split(/\s+/)));
}
