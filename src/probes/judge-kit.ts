// What every service's judge is given and returns, and what it is built from: cells, levels, how long a condition has held, tolerance.

import {type Presence, witnessOf} from '../cluster/presence.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {type CellLevel, type Finding, type Level, rollUp} from '../core/finding.ts';
import type {Message} from '../core/message.ts';
import type {Instant, Reading} from '../core/reading.ts';
import {countingServices, type HostName, majorityOf, type ServiceId} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import type {Cell, ServiceVerdict} from '../core/verdict.ts';
import {word} from '../text/cells.ts';

export type JudgeInput = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  /** Earlier snapshots, newest first, at most a few: for deltas and for confirming a first bad sample (docs/services.md#second-sample). */
  readonly history: readonly Snapshot[];
};

export type JudgePart = {readonly verdict: ServiceVerdict; readonly findings: readonly Finding[]};

export type JudgeService = (input: JudgeInput) => JudgePart;

// How a service's judge builds its part: levels of cells from findings, the service's level from both.

/** The worst that these findings say of one host; `info` has no say. */
export function levelOn(findings: readonly Finding[], host: HostName): Level {
  return rollUp(findings.filter((finding) => finding.where === host).map((finding) => finding.level));
}

type PartInput = {
  readonly cells: Readonly<Record<HostName, Cell>>;
  readonly findings: readonly Finding[];
  readonly line: Message;
  readonly tolerance: number | null;
  readonly facts: Readonly<Record<string, string | number | boolean | null>>;
};

/** A service that is nowhere enabled, deployed or asked has no say, and then nothing about it is found either. */
export function partOf(input: PartInput): JudgePart {
  const cells = Object.values(input.cells);
  const level = levelOf(cells, input.findings);
  const {findings, line, tolerance, facts, cells: controllers} = input;
  return {verdict: {level, line, tolerance: level === 'none' ? null : tolerance, controllers, facts}, findings};
}

function levelOf(cells: readonly Cell[], findings: readonly Finding[]): CellLevel {
  if (cells.every((cell) => cell.level === 'none') && findings.length === 0) return 'none';
  return rollUp([...cells.map((cell) => cell.level), ...findings.map((finding) => finding.level)]);
}

/** `none` for a service without any cell that was asked, in words. */
export function quietLine(cells: Readonly<Record<HostName, Cell>>): Message {
  const words = new Set(Object.values(cells).map((cell) => cell.word.en));
  if (words.has(word('not-deployed').en)) return word('not-deployed');
  return words.has(word('off').en) ? word('off') : word('not-asked');
}

// The cell of a controller that answered: its level is the worst finding about that controller, ok without one.

export type CellFacts = Cell['facts'];

export function seenCell(
  host: HostName,
  at: Instant,
  findings: readonly Finding[],
  shown: {readonly word: Message; readonly facts: CellFacts},
): Cell {
  return {reading: 'seen', level: levelOn(findings, host), at, ...shown};
}

// The cell of a service that could not be read on one controller: never ok, and judged only where peers confirm a loss.

export type LostReading = Extract<Reading<unknown>, {kind: 'lost'}>;

export type LostCell = {
  readonly cell: Cell;
  /** How the controller itself stands; `reached`: it is there, only this reading failed. */
  readonly presence: Presence;
  /** Only where the controller is reached: an unreachable controller has one finding for itself, not one a service. */
  readonly findings: readonly Finding[];
};

/**
 * Judges a lost reading. A controller that its peers confirm to be gone is a warning here (the service's own judge raises it
 * to critical where redundancy is gone); everything else that cannot be seen is unknown.
 */
export function lostCell(input: JudgeInput, service: ServiceId, host: HostName, reading: LostReading): LostCell {
  const {presence} = witnessOf(input, host);
  const at: Instant | null = reading.last?.at ?? null;
  if (presence === 'lost') return {cell: cellOf('warning', word('lost'), at), presence, findings: []};
  if (presence !== 'reached') return {cell: cellOf('unknown', word('unreachable'), at), presence, findings: []};
  return {cell: cellOf('unknown', word('no-answer'), at), presence, findings: [lostFinding(service, host, reading)]};
}

/** The cell of a service that is not enabled, not deployed or was not asked on this controller. */
export function noneCell(why: 'not-asked' | 'not-enabled' | 'not-deployed'): Cell {
  const id = ({'not-asked': 'nothing', 'not-enabled': 'off', 'not-deployed': 'not-deployed'} as const)[why];
  return {reading: 'none', level: 'none', word: word(id), at: null, facts: {}};
}

function cellOf(level: 'warning' | 'unknown', output: Message, at: Instant | null): Cell {
  return {reading: 'lost', level, word: output, at, facts: {}};
}

function lostFinding(service: ServiceId, host: HostName, reading: LostReading): Finding {
  return {
    code: 'ReadingLost',
    level: 'unknown',
    where: host,
    service,
    params: {service, error: reading.error.what, reason: reading.error.code},
    evidence: {command: `read ${service}`, raw: String(reading.error.what), at: reading.at},
  };
}

// Makes one service's cells, a controller each: left out, lost, or seen with what is shown of it.

export type CellSource<T, Host> = {
  readonly service: ServiceId;
  readonly hosts: readonly (Host & {readonly host: HostName; readonly reading: Reading<T>})[];
  /** Findings about what was seen; they give the cells their levels. */
  readonly seen: readonly Finding[];
  shown(host: Host, value: T): {readonly word: Message; readonly facts: CellFacts};
  /** What it means for the service that its peers confirm this controller to be gone. */
  gone(host: Host): Finding;
};

/** The cells, and the findings about readings that were lost. Pure. */
export function serviceCells<T, Host>(
  input: JudgeInput,
  {service, hosts, seen, shown, gone}: CellSource<T, Host>,
): {readonly cells: Readonly<Record<HostName, Cell>>; readonly lost: readonly Finding[]} {
  const cells: Record<HostName, Cell> = {};
  const lost: Finding[] = [];
  for (const host of hosts) {
    const {reading} = host;
    if (reading.kind === 'none') cells[host.host] = noneCell(reading.why);
    else if (reading.kind === 'lost') {
      const judged = lostCell(input, service, host.host, reading);
      cells[host.host] = judged.cell;
      lost.push(...judged.findings, ...(judged.presence === 'lost' ? [gone(host)] : []));
    } else cells[host.host] = seenCell(host.host, reading.at, seen, shown(host, reading.value));
  }
  return {cells, lost};
}

// How long a condition has held, by the snapshots before this one: a first bad sample is only a hypothesis.

/**
 * Milliseconds for which `holds` has been true without a break, back from the newest earlier snapshot; null when it did not
 * hold there, or there is none: then this is the first sample of it.
 */
export function heldMs(input: JudgeInput, holds: (snapshot: Snapshot) => boolean): number | null {
  let since: number | null = null;
  for (const earlier of input.history) {
    if (!holds(earlier)) break;
    since = earlier.at;
  }
  return since === null ? null : Math.max(0, input.snapshot.at - since);
}

// The hypothesis rule: one bad sample is a suspicion, two in a row are a fact.

export type Confirmation = 'confirmed' | 'suspected';

/**
 * Whether what holds in this snapshot also held in the one before. Without an earlier snapshot, or where the earlier one could
 * not see it (`undefined`), it is only suspected.
 */
export function confirmation(
  input: Pick<JudgeInput, 'history'>,
  heldBefore: (earlier: Snapshot) => boolean | undefined,
): Confirmation {
  const earlier = input.history[0];
  return earlier !== undefined && heldBefore(earlier) === true ? 'confirmed' : 'suspected';
}

// The failure tolerance of the cluster: how many more controllers may die abruptly now (docs/services.md#failure-tolerance).

/**
 * Least tolerance of the deployed services. null where none is deployed, and also where one is deployed but its tolerance is
 * not known: the minimum of the others would promise more than anybody knows.
 */
export function clusterTolerance(services: Readonly<Record<ServiceId, ServiceVerdict>>): number | null {
  const deployed = countingServices.map((id) => services[id]).filter((verdict) => verdict.level !== 'none');
  let least: number | null = null;
  for (const {tolerance} of deployed) {
    if (tolerance === null) return null;
    least = least === null ? tolerance : Math.min(least, tolerance);
  }
  return least;
}

/** Votes beyond a majority of `all` voters; negative majorities are zero. */
export function majoritySlack(good: number, all: number): number {
  return Math.max(0, good - majorityOf(all));
}
