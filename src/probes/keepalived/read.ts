// Asks one controller about the VIP: what its kernel holds and believes, and what keepalived's scripts have written down.

import * as z from 'zod';
import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {KeepalivedFacts} from '../../core/facts/services.ts';
import {jsonOrUndefined} from '../../core/json.ts';
import {isRunning} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, ReadResult} from '../../transport/host.ts';
import {wholeText, withIncludes} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {defineCommand, linesByFile} from '../read-kit.ts';
import {parseUnitShow, unitShowCommand} from '../units.ts';
import {daemonSettings, keepalivedConfPath, keepalivedInclude, parseSetup} from './conf.ts';

// What may be asked about the VIP and keepalived; the kernel's word first, the daemon's own files second (docs/services.md#vip-ownership).
//
// Files that keepalived's scripts keep (phase 5), because signalling the daemon for its state would not be a look:
//   vrrp-events.log    one line a transition, `EPOCH INSTANCE STATE [PRIORITY]`
//   vrrp.state         the last such line
//   vrrp.maint         0 or 1, watched by keepalived; vrrp.maint.json beside it says who set it, why and since when
//   check/NAME         the last result of a functional check: `ok`, or `fail` and why

export const keepalivedUnit = 'keepalived.service';

export const vrrpEventsPath = '/var/log/hpcha/vrrp-events.log';
export const vrrpStatePath = '/run/hpcha/vrrp.state';
export const vrrpMaintenancePath = '/run/hpcha/vrrp.maint';
export const vrrpMaintenanceNotePath = '/run/hpcha/vrrp.maint.json';
export const vrrpChecksPath = '/run/hpcha/check';

export const keepalivedUnitCommand: ReadCommand = unitShowCommand('keepalived-unit', [keepalivedUnit]);

/** All addresses with the interfaces' MACs; `-4` would leave the MACs out. */
export const addressesCommand: ReadCommand = defineCommand('ip-addresses', ['ip', '-j', 'addr', 'show']);

export function vipNeighbourCommand(vip: string): ReadCommand {
  return defineCommand('vip-neighbour', ['ip', '-j', 'neigh', 'show', vip]);
}

/** `path:line` for each line. Exit 1: nothing in them; 2: some are not there, which stderr tells from an unreadable one. */
export const vrrpMarksCommand: ReadCommand = defineCommand(
  'vrrp-marks',
  ['grep', '-rH', '', vrrpStatePath, vrrpMaintenancePath, vrrpMaintenanceNotePath, vrrpChecksPath],
  {answers: [0, 1, 2], privileged: true},
);

/** Exit 1: there is no event log. */
export const vrrpEventsCommand: ReadCommand = defineCommand('vrrp-events', ['tail', '-n', '200', vrrpEventsPath], {
  answers: [0, 1],
  privileged: true,
});

export const keepalivedFolder = '/etc/keepalived';

/**
 * The words of the configuration that decide when the address moves, and of the check scripts beside it: words that only see a
 * process, words that ask a service something. `-o` leaves everything else on a line, such as the password, where it is.
 */
export const keepalivedSetupCommand: ReadCommand = defineCommand(
  'keepalived-setup',
  [
    'grep',
    '-rHsoE',
    [
      '^[[:space:]]*(vrrp_script[[:space:]]+[A-Za-z0-9_.-]+',
      'vrrp_instance[[:space:]]+[A-Za-z0-9_.-]+',
      'track_[a-z]+',
      'state[[:space:]]+[A-Z]+',
      'nopreempt',
      'weight[[:space:]]+-?[0-9]+',
      'script[[:space:]]+("[^"]*"|[^[:space:]]+)',
      '[A-Za-z0-9_.-]+[[:space:]]+weight[[:space:]]+-?[0-9]+)',
      'is-active|killall[[:space:]]+-0|pidof|pgrep|redis-cli|(mysql|mariadb)(-?admin)?[[:space:]]+-|curl|wget|stat[[:space:]]+-f|touch',
    ].join('|'),
    keepalivedFolder,
  ],
  {answers: [0, 1, 2], privileged: true},
);

/** Every line but those with a password; of the daemon's own settings for the name that `@` lines are compared with. */
export function keepalivedConfCommand(
  targets: readonly string[] = [keepalivedConfPath, ...daemonSettings],
): ReadCommand {
  const unwanted = 'auth_pass|^[[:space:]]*([#!]|[$][a-z0-9_]*(pass|secret|auth|pw))';
  return defineCommand('keepalived-conf', ['grep', '-RHasviE', unwanted, ...targets], {
    answers: [0, 1, 2],
    privileged: true,
  });
}

/** A keepalived that was not set up by phase 5 tells its transitions only there. */
export const vrrpJournalCommand: ReadCommand = defineCommand(
  'vrrp-journal',
  [
    'journalctl',
    '-q',
    '-b',
    '-u',
    keepalivedUnit,
    '-o',
    'short-unix',
    '--grep=Entering [A-Z]+ STATE|entering FAULT state',
  ],
  {answers: [0, 1], privileged: true},
);

export const keepalivedClockCommand: ReadCommand = defineCommand('keepalived-clock', ['date', '+%s.%N']);

// Reads `ip -j`, and the files that keepalived's scripts keep: state, events, maintenance, check results.

const linksSchema = z.array(
  z.looseObject({
    ifname: z.string(),
    address: z.string().optional(),
    addr_info: z.array(z.looseObject({family: z.string().optional(), local: z.string().optional()})).default([]),
  }),
);

const neighboursSchema = z.array(
  z.looseObject({dst: z.string(), lladdr: z.string().optional(), state: z.array(z.string()).default([])}),
);

/** The interface that holds the VIP (also as a secondary or labelled address), and the MAC that goes with it. */
export function parseAddresses(
  text: string,
  wanted: {readonly vip: string; readonly own: string},
  where: string,
): Pick<KeepalivedFacts, 'vipOn' | 'mac'> {
  // A load balancer's real servers carry the address on lo or a dummy link, and own it no more than any other machine.
  const links = parseJson(text, linksSchema, 'ip -j addr', where).filter(({ifname}) => !/^(lo|dummy\d*)$/.test(ifname));
  const holder = (address: string): (typeof links)[number] | undefined =>
    links.find((link) => link.addr_info.some((info) => info.family === 'inet' && info.local === address));
  const vip = holder(wanted.vip);
  return {vipOn: vip?.ifname ?? null, mac: (vip ?? holder(wanted.own))?.address?.toLowerCase() ?? null};
}

/** An entry without a MAC (FAILED, INCOMPLETE) is a belief in nobody. No output at all is iproute2's empty list. */
export function parseNeighbour(
  text: string,
  vip: string,
  where: string,
): Pick<KeepalivedFacts, 'neighbourMac' | 'neighbourState'> {
  if (text.trim() === '') return {neighbourMac: null, neighbourState: null};
  const entry = parseJson(text, neighboursSchema, 'ip -j neigh', where).find((each) => each.dst === vip);
  return {neighbourMac: entry?.lladdr?.toLowerCase() ?? null, neighbourState: entry?.state[0] ?? null};
}

function parseJson<T>(text: string, schema: z.ZodType<T>, command: string, where: string): T {
  try {
    return schema.parse(JSON.parse(text));
  } catch (cause) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('{command} did not print the expected JSON: {said}', {command, said: text.slice(0, 120)}),
      cause,
    });
  }
}

type Marks = Pick<KeepalivedFacts, 'maintenance' | 'checks'> & {
  /** The last transition by the state file. */
  readonly last: VrrpEvent | null;
};

/** `path:line` lines of grep. Anything on stderr but files that are not there says that something could not be read. */
export function parseMarks(stdout: string, stderr: string, where: string): Marks {
  const trouble = stderr.split('\n').find((line) => line.trim() !== '' && !/No such file or directory/.test(line));
  if (trouble !== undefined) throw new HpchaError({code: 'command', where, what: trouble.slice(0, 200)});
  const contents = new Map<string, string>();
  for (const line of stdout.split('\n')) {
    const cut = line.indexOf(':');
    if (cut <= 0) continue;
    const path = line.slice(0, cut);
    const before = contents.get(path);
    contents.set(path, before === undefined ? line.slice(cut + 1) : `${before}\n${line.slice(cut + 1)}`);
  }
  return {
    last: parseEvent(contents.get(vrrpStatePath)?.split('\n').at(-1) ?? ''),
    maintenance: parseMaintenance(contents.get(vrrpMaintenancePath), contents.get(vrrpMaintenanceNotePath)),
    checks: checksOf(contents),
  };
}

/** keepalived takes any other number than 0 for a failure (weight 0 track_file), so do we. */
function parseMaintenance(flag: string | undefined, note: string | undefined): KeepalivedFacts['maintenance'] {
  if (flag === undefined || flag.trim() === '' || Number(flag.trim()) === 0) return null;
  const parsed = noteSchema.safeParse(jsonOrUndefined(note ?? ''));
  if (!parsed.success) return {owner: '?', reason: '?', since: 0};
  return {owner: parsed.data.owner, reason: parsed.data.reason, since: parsed.data.since};
}

const noteSchema = z.looseObject({
  owner: z.string().default('?'),
  reason: z.string().default('?'),
  since: z.number().default(0),
});

function checksOf(contents: ReadonlyMap<string, string>): Readonly<Record<string, boolean>> {
  const results = [...contents].flatMap(([path, text]): readonly (readonly [string, boolean])[] => {
    if (!path.startsWith(`${vrrpChecksPath}/`)) return [];
    return [[path.slice(vrrpChecksPath.length + 1), /^ok\b/i.test(text.trim())]];
  });
  return Object.fromEntries(results);
}

export type VrrpEvent = {readonly at: number; readonly instance: string; readonly state: string};

/** `EPOCH INSTANCE STATE [PRIORITY]`; null for a line that is none. `at` in milliseconds. */
export function parseEvent(line: string): VrrpEvent | null {
  const match = /^(\d+(?:\.\d+)?)\s+(\S+)\s+([A-Z]+)(?:\s+\d+)?\s*$/.exec(line.trim());
  if (match === null) return null;
  const [, seconds = '0', instance = '', state = ''] = match;
  return {at: Math.round(Number(seconds) * 1000), instance, state};
}

/** keepalived's own lines about that instance, in the form of the event log. */
export function eventsOfJournal(text: string, instance: string | undefined): string {
  return text
    .split('\n')
    .flatMap((line) => {
      const [, at, name, state] =
        /^([\d.]+) [^(]*\(([^()\s]+)\):? [Ee]ntering ([A-Z]+) (?:STATE|state)/.exec(line) ?? [];
      return name === undefined || name !== (instance ?? name) ? [] : [`${at} ${name} ${state}\n`];
    })
    .join('');
}

const windowMs = 10 * 60 * 1000;

/** More than these are for the log itself. */
const shownTransitions = 8;

/** The event log's end: the state now, since when, how often MASTER was reached in the last ten minutes, and the last changes. */
export function parseEvents(
  text: string,
  now: number,
): Pick<KeepalivedFacts, 'transitions10min' | 'transitions'> & {readonly last: VrrpEvent | null} {
  // What follows the last newline is being written, or was cut off: `MAS` is no state.
  const events = text
    .split('\n')
    .slice(0, -1)
    .flatMap((line) => {
      const event = parseEvent(line);
      return event === null ? [] : [event];
    });
  const last = events.at(-1) ?? null;
  if (last === null) return {last: null, transitions10min: null, transitions: []};
  const recent = events.filter((event) => event.state === 'MASTER' && event.at > now - windowMs);
  const transitions = events.slice(-shownTransitions).map(({at, state}) => ({at, state}));
  return {last, transitions10min: recent.length, transitions: transitions.reverse()};
}

export const keepalivedProbe: PerHostProbeDefinition<'keepalived'> = {
  per: 'host',
  id: 'keepalived',
  service: 'keepalived',
  intervalMs: 1000,
  watchedMs: 10_000,
  timeoutMs: 5000,
  async read(reader, {config, controller}, signal) {
    const {vip} = config.network;
    const commands = [
      keepalivedUnitCommand,
      addressesCommand,
      vipNeighbourCommand(vip),
      vrrpMarksCommand,
      vrrpEventsCommand,
      keepalivedClockCommand,
      keepalivedSetupCommand,
    ];
    const [conf, ...results] = await reader.readAll([keepalivedConfCommand(), ...commands], signal);
    // All of it is local and quick: whatever fails here leaves no picture that could be trusted, so it fails as a whole.
    const [unit, addresses, neighbour, marks, events, clock, scripts] = results.map(outputOf);
    const where = reader.host;
    const now = Math.round(Number(must(clock, where).stdout.trim()) * 1000);
    if (!Number.isFinite(now)) throw new HpchaError({code: 'parse', where, what: t('date did not print a valid time')});
    const files = await withIncludes(
      reader,
      wholeText(conf) ?? '',
      {includeOf: keepalivedInclude, read: keepalivedConfCommand},
      signal,
    );
    const setup =
      files === null
        ? null
        : parseSetup(files, {vip, host: controller.hostname}, linesByFile(must(scripts, where).stdout));
    const daemon = unitOf(must(unit, where).stdout, reader);
    const own = notesOf(must(marks, where), must(events, where).stdout, now, where);
    const journal =
      own.vrrpState === null && isRunning(daemon)
        ? wholeText((await reader.readAll([vrrpJournalCommand], signal))[0])
        : null;
    const facts = {
      unit: daemon,
      ...parseAddresses(must(addresses, where).stdout, {vip, own: controller.ip_address}, where),
      ...parseNeighbour(must(neighbour, where).stdout, vip, where),
      ...(journal === null ? own : notesOf(must(marks, where), eventsOfJournal(journal, setup?.instance), now, where)),
      ...(setup === null ? {} : {setup}),
      now,
    };
    // An address without a daemon is the dangerous case, never "not deployed".
    return facts.unit.active === 'not-found' && facts.vipOn === null ? 'not-deployed' : facts;
  },
};

type Output = Extract<ReadResult, {kind: 'output'}>['output'];

function outputOf(result: ReadResult): Output {
  if (result.kind === 'error') throw result.error;
  return result.output;
}

function must(output: Output | undefined, where: string): Output {
  if (output === undefined) throw new HpchaError({code: 'bug', where, what: 'readAll returned too few results'});
  return output;
}

function unitOf(text: string, reader: HostReader): KeepalivedFacts['unit'] {
  const unit = parseUnitShow(text, [keepalivedUnit], reader.host).get(keepalivedUnit);
  if (unit === undefined)
    throw new HpchaError({
      code: 'parse',
      where: reader.host,
      what: t('systemctl reported no state for {unit}', {unit: 'keepalived'}),
    });
  return unit;
}

type Notes = Pick<
  KeepalivedFacts,
  'vrrpState' | 'lastTransitionAt' | 'transitions10min' | 'transitions' | 'maintenance' | 'checks'
>;

function notesOf(marks: Output, events: string, now: number, where: string): Notes {
  const written = parseMarks(marks.stdout, marks.stderr, where);
  const log = parseEvents(events, now);
  // The log outlives a boot, the state file does not: the later of the two is the state.
  const last = [written.last, log.last].reduce((a, b) => (b !== null && (a === null || b.at > a.at) ? b : a));
  return {
    vrrpState: last?.state ?? null,
    lastTransitionAt: last?.at ?? null,
    transitions10min: log.transitions10min,
    transitions: log.transitions,
    maintenance: written.maintenance,
    checks: written.checks,
  };
}

export function keepalivedCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    keepalivedUnitCommand,
    addressesCommand,
    vipNeighbourCommand(config.network.vip),
    vrrpMarksCommand,
    vrrpEventsCommand,
    keepalivedClockCommand,
    keepalivedSetupCommand,
    keepalivedConfCommand(),
    vrrpJournalCommand,
  ];
}
