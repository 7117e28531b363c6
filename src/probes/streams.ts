// The commands that stream a controller's address changes, unit changes and systemd journal.

import * as z from 'zod';
import type {ReadCommand} from '../core/argv.ts';
import type {LogLine} from '../core/facts/host.ts';
import {jsonOrUndefined} from '../core/json.ts';
import type {HostName} from '../core/service.ts';
import {managedServices, serviceTable} from '../core/service.ts';
import type {PerClusterProbe, PerHostProbe} from '../core/snapshot.ts';
import {managedUnits} from './host/commands.ts';
import {defineCommand} from './read-kit.ts';

/** Prints one line for each added or removed address and each interface change. */
export const addressChangesCommand: ReadCommand = defineCommand('address-changes', [
  'ip',
  '-o',
  'monitor',
  'address',
  'link',
]);

/**
 * Units whose changes trigger a new probe. sshd is left out: it logs our own connections, and they detect its failure.
 */
export const watchedUnits: readonly string[] = [
  ...managedUnits.filter((unit) => unit !== 'ssh.service'),
  'redis-server@6380.service',
];

/**
 * Matches systemd's unit state changes, keepalived's transitions, and Galera's membership and state changes. The filter
 * runs on the controller, so the log of a busy slurmctld is never transferred. Because the pattern contains upper-case
 * letters, journalctl matches case-sensitively.
 */
const changePattern = [
  'Started ',
  'Stopp(ed|ing) ',
  'Reload',
  'Failed ',
  'Main process exited',
  'Deactivated successfully',
  'Entering [A-Z]+ STATE',
  'suspecting node',
  'New COMPONENT',
  'Server status change',
  'Shifting [A-Z]+',
  'ready for connections',
].join('|');

const fields = '--output-fields=MESSAGE,PRIORITY,_SYSTEMD_UNIT,UNIT,SYSLOG_IDENTIFIER';

/** Follows the journal entries that report a change, starting now. */
export const unitChangesCommand: ReadCommand = defineCommand(
  'unit-changes',
  [
    'journalctl',
    '-f',
    '-n',
    '0',
    '-o',
    'json',
    fields,
    ...watchedUnits.flatMap((unit) => ['-u', unit]),
    `--grep=${changePattern}`,
  ],
  {privileged: true},
);

/** The time ranges for which a log can be read. The list is closed so that sudoers can allow exactly these commands. */
export const logSpans = {
  recent: {words: ['-n', '500'], ms: null},
  '10min': {words: ['-n', '10000', '--since=-10min'], ms: 10 * 60_000},
  '1h': {words: ['-n', '10000', '--since=-1h'], ms: 60 * 60_000},
  '6h': {words: ['-n', '10000', '--since=-6h'], ms: 6 * 60 * 60_000},
  '1d': {words: ['-n', '10000', '--since=-1d'], ms: 24 * 60 * 60_000},
} as const satisfies Readonly<Record<string, {readonly words: readonly string[]; readonly ms: number | null}>>;

export type LogSpan = keyof typeof logSpans;
export const logSpanNames = ['recent', '10min', '1h', '6h', '1d'] as const satisfies readonly LogSpan[];

/**
 * Reads the whole journal as JSON; the caller filters by unit and priority. With `follow`, entries come oldest first
 * and continue as they are written. Otherwise they come newest first, so that truncation drops the oldest.
 */
export function logCommand(span: LogSpan, follow: boolean): ReadCommand {
  const argv = ['journalctl', '--no-pager', '-o', 'json', fields, ...logSpans[span].words, follow ? '-f' : '-r'];
  const [program = 'journalctl', ...words] = argv;
  return defineCommand(`log-${span}${follow ? '-follow' : ''}`, [program, ...words], {
    privileged: true,
    timeoutMs: 10_000,
  });
}

/** All stream commands, for the catalogue. */
export const streamCommands: readonly ReadCommand[] = [
  addressChangesCommand,
  unitChangesCommand,
  ...logSpanNames.flatMap((span) => [logCommand(span, false), logCommand(span, true)]),
];

/**
 * `everything` means that the cluster's topology is changing (a member is suspected, the VIP moves): all probes run.
 */
export type Wake =
  | {readonly kind: 'everything'}
  | {
      readonly kind: 'probes';
      /** Probes to run again only on the controller that reported the change. */
      readonly here: readonly PerHostProbe[];
      /** Probes to run again on every controller, because the others observe the change too. */
      readonly everywhere: readonly PerHostProbe[];
      readonly cluster: readonly PerClusterProbe[];
    };

const everything: Wake = {kind: 'everything'};

function wakeProbes(
  here: readonly PerHostProbe[],
  everywhere: readonly PerHostProbe[],
  cluster: readonly PerClusterProbe[],
): Wake {
  return {kind: 'probes', here: ['host', ...here], everywhere, cluster};
}

function wakeOfUnit(unit: string): Wake {
  const name = unit.replace(/(@.*)?\.service$/, '').replace('valkey', 'redis');
  const ids = managedServices.filter((id) => serviceTable[id].units.includes(name));
  return wakeProbes(
    [],
    ids,
    ids.flatMap((id) => serviceTable[id].clusterProbe ?? []),
  );
}

const changeLineSchema = z.looseObject({
  /** journald writes non-text data as a list of byte values. */
  MESSAGE: z.union([z.string(), z.array(z.number()), z.null()]).optional(),
  UNIT: z.string().optional(),
  _SYSTEMD_UNIT: z.string().optional(),
});

/** Interprets a line of `unit-changes`. A line that cannot be parsed triggers all probes. */
export function wakeOfJournal(line: string): Wake {
  const json = jsonOrUndefined(line);
  const read = changeLineSchema.safeParse(json);
  if (!read.success) return everything;
  const {MESSAGE, UNIT, _SYSTEMD_UNIT: own} = read.data;
  const message = typeof MESSAGE === 'string' ? MESSAGE : '';
  if (/Entering [A-Z]+ STATE|suspecting node|New COMPONENT/.test(message)) return everything;
  return wakeOfUnit(UNIT ?? own ?? '');
}

/** Interprets a line of `address-changes`. A VIP change affects all hosts; any other change affects only its own. */
export function wakeOfAddress(line: string, vip: string): Wake {
  if (line.includes(`${vip}/`) || line.includes(`${vip} `)) return everything;
  return wakeProbes(['keepalived'], [], []);
}

/** Returns the keys of the poll tasks to run after a change on `host`. Undefined means all tasks. */
export function tasksOf(wake: Wake, host: HostName, hosts: readonly HostName[]): readonly string[] | undefined {
  if (wake.kind === 'everything') return undefined;
  return [
    ...wake.here.map((probe) => `${probe}@${host}`),
    ...wake.everywhere.flatMap((probe) => hosts.map((one) => `${probe}@${one}`)),
    ...wake.cluster,
  ];
}

/** Longer messages are truncated to bound memory use. */
export const maxLogTextLength = 2000;

const value = z.union([z.string(), z.array(z.number()), z.null()]);
/** A repeated field is a list of its values. A value above 4,096 bytes is null (journalctl(1), json output). */
const field = z.union([value, z.array(value).transform(([first = null]) => first)]).optional();
const label = field.transform((given) => (given === undefined || given === null ? undefined : journalText(given)));
const journalEntrySchema = z.looseObject({
  __REALTIME_TIMESTAMP: z.string(),
  __CURSOR: z.string().optional(),
  PRIORITY: label,
  MESSAGE: field,
  _SYSTEMD_UNIT: label,
  UNIT: label,
  SYSLOG_IDENTIFIER: label,
});

/** `micros` and `cursor` distinguish a new entry from one that is sent again after a reconnect. */
export type ReadLogLine = {readonly line: LogLine; readonly micros: number; readonly cursor: string};

/**
 * Returns null for a line that is not a journal entry, such as one truncated by a lost connection or the line limit.
 */
export function parseLogLine(text: string, host: HostName): ReadLogLine | null {
  const read = journalEntrySchema.safeParse(jsonOrUndefined(text));
  if (!read.success) return null;
  const entry = read.data;
  const micros = Number(entry.__REALTIME_TIMESTAMP);
  if (!Number.isFinite(micros)) return null;
  const priority = Number(entry.PRIORITY ?? '6');
  const unit = entry.UNIT ?? (entry._SYSTEMD_UNIT === 'init.scope' ? undefined : entry._SYSTEMD_UNIT);
  const line: LogLine = {
    at: Math.floor(micros / 1000),
    host,
    unit: unit ?? entry.SYSLOG_IDENTIFIER ?? '?',
    priority: priority >= 0 && priority <= 7 ? priority : 6,
    text: journalText(entry.MESSAGE),
  };
  return {line, micros, cursor: entry.__CURSOR ?? ''};
}

/** Decodes a message that journald wrote as a list of bytes, and replaces control characters with spaces. */
function journalText(message: z.output<typeof field>): string {
  if (message === null) return '[message too long; use journalctl --all]';
  const text = typeof message === 'string' ? message : new TextDecoder().decode(Uint8Array.from(message ?? []));
  return text.replace(/[\x00-\x1f\x7f-\x9f\ufffd]+/g, ' ').slice(0, maxLogTextLength);
}
