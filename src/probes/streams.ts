// What a controller reports by itself: changes of addresses and units, and its log. The commands, and how their lines are read.

import * as z from 'zod';
import type {ReadCommand} from '../core/argv.ts';
import type {LogLine} from '../core/facts/host.ts';
import {jsonOrUndefined} from '../core/json.ts';
import type {HostName} from '../core/service.ts';
import {managedServices, serviceTable} from '../core/service.ts';
import type {PerClusterProbe, PerHostProbe} from '../core/snapshot.ts';
import {managedUnits} from './host/commands.ts';
import {defineCommand} from './read-kit.ts';

/** One line for each address that comes or goes and each interface that changes; silent while nothing does. */
export const addressChangesCommand: ReadCommand = defineCommand('address-changes', [
  'ip',
  '-o',
  'monitor',
  'address',
  'link',
]);

/**
 * Units whose changes call for a fresh look. Not sshd: it tells of our own connections, and its end is noticed by them.
 */
export const watchedUnits: readonly string[] = [
  ...managedUnits.filter((unit) => unit !== 'ssh.service'),
  'redis-server@6380.service',
];

/**
 * What systemd says when a unit starts, stops or dies; keepalived's transitions; Galera's membership and state. The filter runs
 * on the controller, so that a busy slurmctld's log is never sent. Upper case in it makes journalctl heed case.
 */
const reportingPattern = [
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

/** The journal's own words of change, from now on. */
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
    `--grep=${reportingPattern}`,
  ],
  {privileged: true},
);

/** How far back a log may be read. A closed list, so that a restricted account can be allowed exactly these. */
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
 * The whole log as JSON: unit and severity are chosen by whoever reads it. `follow`: oldest first, and on with what comes; else
 * newest first, so that where there is more than may be sent the oldest is missing.
 */
export function logCommand(span: LogSpan, follow: boolean): ReadCommand {
  const argv = ['journalctl', '--no-pager', '-o', 'json', fields, ...logSpans[span].words, follow ? '-f' : '-r'];
  const [program = 'journalctl', ...words] = argv;
  return defineCommand(`log-${span}${follow ? '-follow' : ''}`, [program, ...words], {
    privileged: true,
    timeoutMs: 10_000,
  });
}

/** All of them, for the catalogue. */
export const streamCommands: readonly ReadCommand[] = [
  addressChangesCommand,
  unitChangesCommand,
  ...logSpanNames.flatMap((span) => [logCommand(span, false), logCommand(span, true)]),
];

// What a line of a controller's change streams means: which questions are worth asking again at once.

/** `everything`: the cluster itself is changing shape (a member is suspected, the VIP moves): all that is asked is asked again. */
export type Wake =
  | {readonly kind: 'everything'}
  | {
      readonly kind: 'probes';
      /** Where the change was told: these are asked again there only. */
      readonly here: readonly PerHostProbe[];
      /** These are asked again on every controller, because the others see the change too. */
      readonly everywhere: readonly PerHostProbe[];
      readonly cluster: readonly PerClusterProbe[];
    };

const everything: Wake = {kind: 'everything'};

function probes(
  here: readonly PerHostProbe[],
  everywhere: readonly PerHostProbe[],
  cluster: readonly PerClusterProbe[],
): Wake {
  return {kind: 'probes', here: ['host', ...here], everywhere, cluster};
}

function wakeOfUnit(unit: string): Wake {
  const name = unit.replace(/(@.*)?\.service$/, '').replace('valkey', 'redis');
  const ids = managedServices.filter((id) => serviceTable[id].units.includes(name));
  return probes(
    [],
    ids,
    ids.flatMap((id) => serviceTable[id].clusterProbe ?? []),
  );
}

const lineSchema = z.looseObject({
  /** journald writes bytes that are no text as a list of numbers. */
  MESSAGE: z.union([z.string(), z.array(z.number()), z.null()]).optional(),
  UNIT: z.string().optional(),
  _SYSTEMD_UNIT: z.string().optional(),
});

/** A line of `unit-changes`. What cannot be read calls for a look at everything: it is a change that nobody understands. */
export function wakeOfJournal(line: string): Wake {
  const json = jsonOrUndefined(line);
  const read = lineSchema.safeParse(json);
  if (!read.success) return everything;
  const {MESSAGE, UNIT, _SYSTEMD_UNIT: own} = read.data;
  const message = typeof MESSAGE === 'string' ? MESSAGE : '';
  if (/Entering [A-Z]+ STATE|suspecting node|New COMPONENT/.test(message)) return everything;
  return wakeOfUnit(UNIT ?? own ?? '');
}

/** A line of `address-changes`: the VIP matters everywhere, any other address or interface to its host. */
export function wakeOfAddress(line: string, vip: string): Wake {
  if (line.includes(`${vip}/`) || line.includes(`${vip} `)) return everything;
  return probes(['keepalived'], [], []);
}

/** Keys of the poll tasks that a change told by `host` wakes; undefined: all of them. */
export function tasksOf(wake: Wake, host: HostName, hosts: readonly HostName[]): readonly string[] | undefined {
  if (wake.kind === 'everything') return undefined;
  return [
    ...wake.here.map((probe) => `${probe}@${host}`),
    ...wake.everywhere.flatMap((probe) => hosts.map((one) => `${probe}@${one}`)),
    ...wake.cluster,
  ];
}

// Reads a line of `journalctl -o json`.

/** Longer texts are cut: a screen or a ticket has no use for them, and memory is bounded. */
export const longestText = 2000;

const value = z.union([z.string(), z.array(z.number()), z.null()]);
/** A field that was given twice is a list of its values; null is one above 4,096 bytes (journalctl(1), json). */
const field = z.union([value, z.array(value).transform(([first = null]) => first)]).optional();
const label = field.transform((given) => (given === undefined || given === null ? undefined : textOf(given)));
const schema = z.looseObject({
  __REALTIME_TIMESTAMP: z.string(),
  __CURSOR: z.string().optional(),
  PRIORITY: label,
  MESSAGE: field,
  _SYSTEMD_UNIT: label,
  UNIT: label,
  SYSLOG_IDENTIFIER: label,
});

/** `micros` and `cursor` tell a line that is sent again from a new one. */
export type ReadLogLine = {readonly line: LogLine; readonly micros: number; readonly cursor: string};

/** null: this is no line of a journal (cut by a lost connection, or longer than a line may be). */
export function parseLogLine(text: string, host: HostName): ReadLogLine | null {
  const read = schema.safeParse(jsonOrUndefined(text));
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
    text: textOf(entry.MESSAGE),
  };
  return {line, micros, cursor: entry.__CURSOR ?? ''};
}

/** journald writes a message that is no clean text as a list of bytes; control characters have no place on a screen. */
function textOf(message: z.output<typeof field>): string {
  if (message === null) return '[message too long; use journalctl --all]';
  const text = typeof message === 'string' ? message : new TextDecoder().decode(Uint8Array.from(message ?? []));
  return text.replace(/[\x00-\x1f\x7f-\x9f\ufffd]+/g, ' ').slice(0, longestText);
}
