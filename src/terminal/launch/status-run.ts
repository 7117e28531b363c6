// Tells the launcher which runs of the program are a `status`, without loading the parser of the command line.

import {channel} from 'node:diagnostics_channel';

/** The launcher and the program are bundled separately, so they cannot share a variable. */
export const fullStatusChannel = channel('hpcha-tui:full-status');

/**
 * Returns where the code cache of this command line belongs, or null if it gets none. A wrong guess costs only time.
 * `status --keep` usually returns before it loads the probes.
 */
export async function statusCachePath(argv: readonly string[]): Promise<string | null> {
  if (!argv.includes('status') || argv.includes('--keep')) return null;
  return (await import('./code-cache-file.ts')).codeCachePath(process.env);
}
