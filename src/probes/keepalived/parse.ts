// Parses `ip -j` and the files that keepalived's scripts write: state, events, maintenance flag and check results.

import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import {jsonOrUndefined} from '../../base/core/json.ts';
import {t} from '../../base/text/phrases.ts';
import {vrrpChecksPath, vrrpMaintenanceNotePath, vrrpMaintenancePath, vrrpStatePath} from './commands.ts';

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
