// Parses wsrep_provider_options, the single string in which Galera reports its settings.

/** The value of one option in `a = 1; b = 2; …`. */
export function providerOption(options: string, name: string): string | undefined {
  for (const pair of options.split(';')) {
    const [key, value] = pair.split('=').map((part) => part.trim());
    if (key === name) return value;
  }
  return undefined;
}

export function isEnabled(value: string | undefined): boolean {
  return /^(true|yes|on|1)$/i.test(value ?? '');
}

/** Converts a Galera period such as `PT1.5S` or `PT1M30S` to seconds. Returns null for any other text. */
export function periodSeconds(period: string): number | null {
  const match = /^PT(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?$/.exec(period.trim());
  if (match === null || period.trim() === 'PT') return null;
  const [, hours = '0', minutes = '0', seconds = '0'] = match;
  return Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
}
