// Reads a controller's VIP state: the kernel's addresses and ARP entry, and the files that keepalived's scripts write.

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

// The scripts installed by phase 5 keep these files. We read them because signalling the daemon for its state would not
// be a read-only operation.
// - vrrp-events.log has one line per transition: `EPOCH INSTANCE STATE [PRIORITY]`.
// - vrrp.state has the last such line.
// - vrrp.maint is 0 or 1, and keepalived tracks it. vrrp.maint.json records who set it, why and when.
// - check/NAME has the last result of a health check: `ok`, or `fail` and the reason.

export const keepalivedUnit = 'keepalived.service';

export const vrrpEventsPath = '/var/log/hpcha/vrrp-events.log';
export const vrrpStatePath = '/run/hpcha/vrrp.state';
export const vrrpMaintenancePath = '/run/hpcha/vrrp.maint';
export const vrrpMaintenanceNotePath = '/run/hpcha/vrrp.maint.json';
export const vrrpChecksPath = '/run/hpcha/check';

export const keepalivedUnitCommand: ReadCommand = unitShowCommand('keepalived-unit', [keepalivedUnit]);

/** Lists all addresses with the MAC address of each interface. `-4` would omit the MAC addresses. */
export const addressesCommand: ReadCommand = defineCommand('ip-addresses', ['ip', '-j', 'addr', 'show']);

export function vipNeighbourCommand(vip: string): ReadCommand {
  return defineCommand('vip-neighbour', ['ip', '-j', 'neigh', 'show', vip]);
}

/**
 * Prints `path:line` lines. Exit code 1 means no lines. With exit code 2, stderr shows whether a file is missing or
 * unreadable.
 */
export const vrrpStateFilesCommand: ReadCommand = defineCommand(
  'vrrp-marks',
  ['grep', '-rH', '', vrrpStatePath, vrrpMaintenancePath, vrrpMaintenanceNotePath, vrrpChecksPath],
  {answers: [0, 1, 2], privileged: true},
);

/** Exit code 1 means that there is no event log. */
export const vrrpEventsCommand: ReadCommand = defineCommand('vrrp-events', ['tail', '-n', '200', vrrpEventsPath], {
  answers: [0, 1],
  privileged: true,
});

export const keepalivedDirectory = '/etc/keepalived';

/**
 * Extracts the settings that decide when the VIP moves. From the check scripts it extracts the commands that only test
 * for a process and those that query a service. `-o` keeps the rest of each line, such as a password, on the host.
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
    keepalivedDirectory,
  ],
  {answers: [0, 1, 2], privileged: true},
);

/** Reads every line that has no password. The daemon's options provide the name that `@` lines are compared with. */
export function keepalivedConfCommand(
  targets: readonly string[] = [keepalivedConfPath, ...daemonSettings],
): ReadCommand {
  const unwanted = 'auth_pass|^[[:space:]]*([#!]|[$][a-z0-9_]*(pass|secret|auth|pw))';
  return defineCommand('keepalived-conf', ['grep', '-RHasviE', unwanted, ...targets], {
    answers: [0, 1, 2],
    privileged: true,
  });
}

/** A keepalived that phase 5 did not set up records its transitions only in the systemd journal. */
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

/** Returns the interface that holds the VIP, also as a secondary or labelled address, and its MAC address. */
export function parseAddresses(
  text: string,
  wanted: {readonly vip: string; readonly own: string},
  where: string,
): Pick<KeepalivedFacts, 'vipOn' | 'mac'> {
  // The real servers of a load balancer carry the VIP on lo or a dummy link without owning it.
  const links = parseJson(text, linksSchema, 'ip -j addr', where).filter(({ifname}) => !/^(lo|dummy\d*)$/.test(ifname));
  const holder = (address: string): (typeof links)[number] | undefined =>
    links.find((link) => link.addr_info.some((info) => info.family === 'inet' && info.local === address));
  const vip = holder(wanted.vip);
  return {vipOn: vip?.ifname ?? null, mac: (vip ?? holder(wanted.own))?.address?.toLowerCase() ?? null};
}

/** An entry in state FAILED or INCOMPLETE has no MAC address. iproute2 prints nothing for an empty list. */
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

type VrrpStateFiles = Pick<KeepalivedFacts, 'maintenance' | 'checks'> & {
  /** The last transition according to the state file. */
  readonly last: VrrpEvent | null;
};

/** Parses grep's `path:line` lines. Any message on stderr other than a missing file is a read error. */
export function parseVrrpStateFiles(stdout: string, stderr: string, where: string): VrrpStateFiles {
  const readError = stderr.split('\n').find((line) => line.trim() !== '' && !/No such file or directory/.test(line));
  if (readError !== undefined) throw new HpchaError({code: 'command', where, what: readError.slice(0, 200)});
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
    checks: checkResults(contents),
  };
}

/** Like keepalived (track_file with weight 0), this treats any number other than 0 as a failure. */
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

function checkResults(contents: ReadonlyMap<string, string>): Readonly<Record<string, boolean>> {
  const results = [...contents].flatMap(([path, text]): readonly (readonly [string, boolean])[] => {
    if (!path.startsWith(`${vrrpChecksPath}/`)) return [];
    return [[path.slice(vrrpChecksPath.length + 1), /^ok\b/i.test(text.trim())]];
  });
  return Object.fromEntries(results);
}

export type VrrpEvent = {readonly at: number; readonly instance: string; readonly state: string};

/** Parses `EPOCH INSTANCE STATE [PRIORITY]`, or returns null. `at` is in milliseconds. */
export function parseEvent(line: string): VrrpEvent | null {
  const match = /^(\d+(?:\.\d+)?)\s+(\S+)\s+([A-Z]+)(?:\s+\d+)?\s*$/.exec(line.trim());
  if (match === null) return null;
  const [, seconds = '0', instance = '', state = ''] = match;
  return {at: Math.round(Number(seconds) * 1000), instance, state};
}

/** Converts keepalived's journal lines about the instance to the format of the event log. */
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

const flapWindowMs = 10 * 60 * 1000;

/** Older transitions are available only in the log itself. */
const shownTransitions = 8;

/**
 * Parses the end of the event log: the latest transitions, and how often MASTER was entered in the last ten minutes.
 */
export function parseEvents(
  text: string,
  now: number,
): Pick<KeepalivedFacts, 'transitions10min' | 'transitions'> & {readonly last: VrrpEvent | null} {
  // Text after the last newline is still being written or was truncated, such as `MAS`.
  const events = text
    .split('\n')
    .slice(0, -1)
    .flatMap((line) => {
      const event = parseEvent(line);
      return event === null ? [] : [event];
    });
  const last = events.at(-1) ?? null;
  if (last === null) return {last: null, transitions10min: null, transitions: []};
  const recent = events.filter((event) => event.state === 'MASTER' && event.at > now - flapWindowMs);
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
      vrrpStateFilesCommand,
      vrrpEventsCommand,
      keepalivedClockCommand,
      keepalivedSetupCommand,
    ];
    const [conf, ...results] = await reader.readAll([keepalivedConfCommand(), ...commands], signal);
    // All of these commands are local and fast. If one fails, the rest cannot be trusted, so the whole reading fails.
    const [unit, addresses, neighbour, stateFiles, events, clock, scripts] = results.map(outputOf);
    const where = reader.host;
    const now = Math.round(Number(requireOutput(clock, where).stdout.trim()) * 1000);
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
        : parseSetup(files, {vip, host: controller.hostname}, linesByFile(requireOutput(scripts, where).stdout));
    const daemon = keepalivedUnitFacts(requireOutput(unit, where).stdout, reader);
    const own = vrrpFacts(requireOutput(stateFiles, where), requireOutput(events, where).stdout, now, where);
    const journal =
      own.vrrpState === null && isRunning(daemon)
        ? wholeText((await reader.readAll([vrrpJournalCommand], signal))[0])
        : null;
    const facts = {
      unit: daemon,
      ...parseAddresses(requireOutput(addresses, where).stdout, {vip, own: controller.ip_address}, where),
      ...parseNeighbour(requireOutput(neighbour, where).stdout, vip, where),
      ...(journal === null
        ? own
        : vrrpFacts(requireOutput(stateFiles, where), eventsOfJournal(journal, setup?.instance), now, where)),
      ...(setup === null ? {} : {setup}),
      now,
    };
    // A VIP without a daemon is dangerous, so it is never reported as "not deployed".
    return facts.unit.active === 'not-found' && facts.vipOn === null ? 'not-deployed' : facts;
  },
};

type Output = Extract<ReadResult, {kind: 'output'}>['output'];

function outputOf(result: ReadResult): Output {
  if (result.kind === 'error') throw result.error;
  return result.output;
}

function requireOutput(output: Output | undefined, where: string): Output {
  if (output === undefined) throw new HpchaError({code: 'bug', where, what: 'readAll returned too few results'});
  return output;
}

function keepalivedUnitFacts(text: string, reader: HostReader): KeepalivedFacts['unit'] {
  const unit = parseUnitShow(text, [keepalivedUnit], reader.host).get(keepalivedUnit);
  if (unit === undefined)
    throw new HpchaError({
      code: 'parse',
      where: reader.host,
      what: t('systemctl reported no state for {unit}', {unit: 'keepalived'}),
    });
  return unit;
}

type VrrpFacts = Pick<
  KeepalivedFacts,
  'vrrpState' | 'lastTransitionAt' | 'transitions10min' | 'transitions' | 'maintenance' | 'checks'
>;

function vrrpFacts(stateFiles: Output, events: string, now: number, where: string): VrrpFacts {
  const written = parseVrrpStateFiles(stateFiles.stdout, stateFiles.stderr, where);
  const log = parseEvents(events, now);
  // The log survives a reboot and the state file does not. The later of the two entries is the current state.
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
    vrrpStateFilesCommand,
    vrrpEventsCommand,
    keepalivedClockCommand,
    keepalivedSetupCommand,
    keepalivedConfCommand(),
    vrrpJournalCommand,
  ];
}
