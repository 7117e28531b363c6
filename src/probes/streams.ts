// The commands that stream a controller's address changes, unit changes and systemd journal.

import type {ReadCommand} from '../base/core/read-command.ts';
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
