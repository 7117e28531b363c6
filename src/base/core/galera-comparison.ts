// The names and the stored result of the Galera servers' comparison (docs/development/formats.md#galera-comparison).

import * as z from 'zod';
import {executablePath} from './executable-path.ts';
import {jsonOrUndefined} from './json.ts';

export const comparisonFile = '/var/lib/hpcha/galera-comparison.json';
export const comparisonUnit = 'hpcha-galera-compare';
export const comparisonTimerFile = `/etc/systemd/system/${comparisonUnit}.timer`;
export const comparisonCommand = [executablePath, 'helper', 'compare-galera'] as const;
export const copyUnit = `${comparisonUnit}-copy`;
export const copyCommand = [executablePath, 'helper', 'copy-galera-comparison'] as const;
export const defaultCompareAt = '04:30';

/** Exit codes of `helper compare-galera`, besides 0 for equal data. */
export const comparisonExitCodes = {notEqual: 2, clusterIncomplete: 75} as const;

/** A number counts the rows. */
const tableCopySchema = z.union([z.number(), z.enum(['missing', 'unreadable'])]);

const comparisonSchema = z.object({
  format: z.literal(1),
  at: z.iso.datetime(),
  /** The servers of one side agree in every table. */
  sides: z.array(z.array(z.string())),
  counts: z.object({equal: z.number(), different: z.number(), undecided: z.number()}),
  /** The probes read this file often, so both lists hold only the first tables. */
  different: z.array(z.object({table: z.string(), copies: z.record(z.string(), tableCopySchema)})),
  undecided: z.array(z.string()),
});

export type TableCopy = z.infer<typeof tableCopySchema>;
export type GaleraComparison = z.infer<typeof comparisonSchema>;

export function parseComparison(text: string): GaleraComparison | 'unreadable' {
  return comparisonSchema.safeParse(jsonOrUndefined(text)).data ?? 'unreadable';
}

/** For example, `users.jobs: server1 12, server2 missing`. */
export function differenceLine({table, copies}: GaleraComparison['different'][number]): string {
  const perHost = Object.entries(copies).map(([host, copy]) => `${host} ${copy}`);
  return `${table}: ${perHost.join(', ')}`;
}

export function sidesText({sides}: GaleraComparison): string {
  return sides.map((hosts) => hosts.join(', ')).join(' / ');
}
