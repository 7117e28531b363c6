// Converts memory sizes and durations as users type them (`4GB`, `512m`, `1h`) into the formats of sbatch(1). The web
// pages and the web services share this code.

const memoryUnits = ['K', 'M', 'G', 'T'] as const;

/** `4GB` → `4G`, `1.5g` → `1536M`. Text that is not a memory size is returned unchanged, for validation to reject. */
export function toSlurmMemory(text: string): string {
  const [, amount = '', letter = 'M'] = /^(\d{1,9}(?:\.\d{1,3})?) ?(?:([kmgt])(?:i?b)?)?$/i.exec(text.trim()) ?? [];
  if (amount === '') return text;
  const unit = memoryUnits.find((one) => one === letter.toUpperCase()) ?? 'M';
  if (!amount.includes('.')) return text.trim() === amount ? amount : `${amount}${unit}`;
  const smaller = memoryUnits[memoryUnits.indexOf(unit) - 1];
  return smaller === undefined ? text : `${Math.ceil(Number(amount) * 1024)}${smaller}`;
}

const secondsPerUnit = {d: 86_400, h: 3600, m: 60, s: 1} as const;

/** Days, hours, minutes and seconds, with English abbreviations or the Korean units `일`, `시간`, `분`, `초`. */
const durationPattern =
  /^(?:(\d{1,5}(?:\.\d{1,3})?)(?:d|days?|일))?(?:(\d{1,7}(?:\.\d{1,3})?)(?:h|hrs?|hours?|시간))?(?:(\d{1,9}(?:\.\d{1,3})?)(?:m|mins?|minutes?|분))?(?:(\d{1,9})(?:s|secs?|seconds?|초))?$/i;

/**
 * `1h` → `1:00:00`, `2d12h` → `2-12:00:00`, `90 min` → `1:30:00`. Slurm's own formats (`30`, `1:00:00`, `2-0`) and
 * invalid text are returned unchanged. So is a duration of zero, which Slurm would treat as unlimited.
 */
export function toSlurmTime(text: string): string {
  const [whole, d = 0, h = 0, m = 0, s = 0] = durationPattern.exec(text.replaceAll(/\s/g, '')) ?? [];
  if (whole === undefined) return text;
  const total = Math.ceil(
    Number(d) * secondsPerUnit.d + Number(h) * secondsPerUnit.h + Number(m) * secondsPerUnit.m + Number(s),
  );
  if (total === 0) return text;
  const days = Math.floor(total / secondsPerUnit.d);
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  const rest = `${two((total % secondsPerUnit.h) / secondsPerUnit.m)}:${two(total % secondsPerUnit.m)}`;
  const hours = (total % secondsPerUnit.d) / secondsPerUnit.h;
  return days === 0 ? `${Math.floor(hours)}:${rest}` : `${days}-${two(hours)}:${rest}`;
}

/** Slurm accepts only whole words as the unit of an offset (scontrol(1), StartTime). */
const offsetUnits = [
  ['seconds', /^(s|secs?|seconds?|초)$/],
  ['minutes', /^(m|mins?|minutes?|분)$/],
  ['hours', /^(h|hrs?|hours?|시간)$/],
  ['days', /^(d|days?|일)$/],
  ['weeks', /^(w|weeks?|주)$/],
] as const;

/** `now+2h` → `now+2hours`, `2027-01-09 08:00` → `2027-01-09T08:00`. Other text is left for validation to reject. */
export function toSlurmStart(text: string): string {
  const [, count, unit = ''] = /^now\+(\d+)(\D*)$/.exec(text.replaceAll(/\s/g, '')) ?? [];
  if (count === undefined) return text.replace(' ', 'T');
  return `now+${count}${offsetUnits.find(([, spelling]) => spelling.test(unit))?.[0] ?? unit}`;
}

/** scontrol expects memory in megabytes. Text that is no amount of memory is returned unchanged. */
export function toMegabytes(text: string): string {
  const [, amount, unit] = /^(\d+)([KMGT])$/.exec(toSlurmMemory(text)) ?? [];
  return unit === undefined ? text : String(Math.ceil(Number(amount) * 1024 ** ('KMGT'.indexOf(unit) - 1)));
}
