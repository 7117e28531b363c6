// Normalises values that can be written in several ways: Slurm times and GRES, time servers and time zones.

const minutesPerUnit: Readonly<Record<string, number>> = {
  w: 10_080,
  d: 1440,
  h: 60,
  m: 1,
  주: 10_080,
  일: 1440,
  시: 60,
  분: 1,
};
const durationPart = /(\d+)\s*(w|weeks?|d|days?|h|hours?|hrs?|m|mins?|minutes?|주|일|시간|분)(?![a-z])/giu;
/** This includes `7-`, which slurmctld reads as seven days. */
const slurmTimes = /^(-1|infinite|unlimited|\d+(:\d+){0,2}|\d+-(\d+(:\d+){0,2})?)$/i;

/**
 * Converts `24h`, `7 days` or `1d 12h` to the slurm.conf format (`7-00:00:00`), which passes unchanged. Returns
 * undefined for anything else, such as `none`, which could mean either no limit or no time.
 */
export function slurmTime(written: string): string | undefined {
  const text = written.trim();
  if (slurmTimes.test(text)) return text;
  if (text.replaceAll(durationPart, '').replaceAll(/[\s,]|\band\b/g, '') !== '') return undefined;
  const minutes = [...text.matchAll(durationPart)].reduce(
    (sum, [, count, unit = '']) => sum + Number(count) * (minutesPerUnit[unit.charAt(0).toLowerCase()] ?? 0),
    0,
  );
  if (minutes === 0) return undefined;
  const [days, hours, rest] = [Math.floor(minutes / 1440), Math.floor((minutes % 1440) / 60), minutes % 60];
  const two = (count: number): string => String(count).padStart(2, '0');
  return `${days}-${two(hours)}:${two(rest)}:00`;
}

/** Removes the spaces from `gpu:a100:4, nic: 1`. Returns undefined if an entry is not NAME[:TYPE][:COUNT]. */
export function slurmGres(written: string): string | undefined {
  const text = written.replaceAll(/\s*([,:])\s*/g, '$1').trim();
  return /^[A-Za-z_][^\s,:"'=#\\]*(:[^\s,:"'=#\\]+)*(,[A-Za-z_][^\s,:"'=#\\]*(:[^\s,:"'=#\\]+)*)*$/.test(text)
    ? text
    : undefined;
}

const serverName = /^[A-Za-z0-9:][A-Za-z0-9:._-]*$/;
/** These options are ignored, because every server gets them anyway. */
const usualOptions = new Set(['iburst', 'prefer']);

/**
 * Parses an entry into servers of the form `NAME` or `pool NAME`. The entry may be a line copied from chrony.conf, or
 * several names. Returns undefined for anything else.
 */
export function timeServers(written: string): readonly string[] | undefined {
  const parts = written.split(/[,;]/).map((part) => part.trim().split(/\s+/));
  const servers = parts.map(([first = '', ...rest]) => {
    const keyword = first === 'server' || first === 'pool';
    const [name = '', ...options] = keyword ? rest : [first, ...rest];
    if (!serverName.test(name) || usualOptions.has(name) || !options.every((each) => usualOptions.has(each)))
      return undefined;
    return first === 'pool' ? `pool ${name}` : name;
  });
  return servers.every((server) => server !== undefined) ? servers : undefined;
}

/**
 * Corrects the case of an IANA time zone, so `asia/seoul` becomes Asia/Seoul. Returns undefined for an unknown zone.
 */
export function timeZone(written: string): string | undefined {
  const text = written.trim();
  // JavaScript accepts an offset such as +09:00 as a time zone, but Linux does not.
  if (!/^[A-Za-z][A-Za-z0-9_+-]*(\/[A-Za-z0-9_+-]+)*$/.test(text)) return undefined;
  try {
    const known = new Intl.DateTimeFormat('en', {timeZone: text}).resolvedOptions().timeZone;
    return known.toLowerCase() === text.toLowerCase() ? known : text;
  } catch {
    return undefined;
  }
}
