// The input and output types of a service's judge: the pure function that turns readings into findings and a verdict.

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
  /**
   * A few earlier snapshots, newest first. They are used to compute rates and to confirm a first bad sample
   * (docs/services.md#second-sample).
   */
  readonly history: readonly Snapshot[];
};

export type JudgePart = {readonly verdict: ServiceVerdict; readonly findings: readonly Finding[]};

export type JudgeService = (input: JudgeInput) => JudgePart;

/** Returns the worst level among the findings about one host. `info` findings do not count. */
export function worstLevelOn(findings: readonly Finding[], host: HostName): Level {
  return rollUp(findings.filter((finding) => finding.where === host).map((finding) => finding.level));
}

type JudgementInput = {
  readonly cells: Readonly<Record<HostName, Cell>>;
  readonly findings: readonly Finding[];
  readonly line: Message;
  readonly tolerance: number | null;
  readonly facts: Readonly<Record<string, string | number | boolean | null>>;
};

/**
 * Builds a judge's result. The level is `none` if the service has no findings and no controller has a reading of it.
 */
export function serviceJudgement(input: JudgementInput): JudgePart {
  const cells = Object.values(input.cells);
  const level = serviceLevel(cells, input.findings);
  const {findings, line, tolerance, facts, cells: controllers} = input;
  return {verdict: {level, line, tolerance: level === 'none' ? null : tolerance, controllers, facts}, findings};
}

function serviceLevel(cells: readonly Cell[], findings: readonly Finding[]): CellLevel {
  if (cells.every((cell) => cell.level === 'none') && findings.length === 0) return 'none';
  return rollUp([...cells.map((cell) => cell.level), ...findings.map((finding) => finding.level)]);
}

/** The summary line of a service that has no readings: not deployed, disabled or not queried. */
export function inactiveServiceLine(cells: Readonly<Record<HostName, Cell>>): Message {
  const words = new Set(Object.values(cells).map((cell) => cell.word.en));
  if (words.has(word('not-deployed').en)) return word('not-deployed');
  return words.has(word('off').en) ? word('off') : word('not-asked');
}

export type CellFacts = Cell['facts'];

/** The cell of a successful reading. Its level is that of the worst finding about the controller, or ok. */
export function seenCell(
  host: HostName,
  at: Instant,
  findings: readonly Finding[],
  shown: {readonly word: Message; readonly facts: CellFacts},
): Cell {
  return {reading: 'seen', level: worstLevelOn(findings, host), at, ...shown};
}

export type LostReading = Extract<Reading<unknown>, {kind: 'lost'}>;

export type LostCell = {
  readonly cell: Cell;
  /** The state of the controller itself. `reached` means that the host responds and only this probe failed. */
  readonly presence: Presence;
  /** Empty unless the controller is reachable. An unreachable controller gets one finding, not one per service. */
  readonly findings: readonly Finding[];
};

/**
 * Judges a failed reading, which is never ok. The cell is a warning if peers confirm that the controller is down; the
 * service's judge raises that to critical when no redundancy is left. In every other case the cell is unknown.
 */
export function lostCell(input: JudgeInput, service: ServiceId, host: HostName, reading: LostReading): LostCell {
  const {presence} = witnessOf(input, host);
  const at: Instant | null = reading.last?.at ?? null;
  if (presence === 'lost') return {cell: failedReadingCell('warning', word('lost'), at), presence, findings: []};
  if (presence !== 'reached')
    return {cell: failedReadingCell('unknown', word('unreachable'), at), presence, findings: []};
  return {
    cell: failedReadingCell('unknown', word('no-answer'), at),
    presence,
    findings: [lostFinding(service, host, reading)],
  };
}

/** The cell of a service that is disabled, not deployed or not queried on this controller. */
export function noneCell(why: 'not-asked' | 'not-enabled' | 'not-deployed'): Cell {
  const id = ({'not-asked': 'nothing', 'not-enabled': 'off', 'not-deployed': 'not-deployed'} as const)[why];
  return {reading: 'none', level: 'none', word: word(id), at: null, facts: {}};
}

function failedReadingCell(level: 'warning' | 'unknown', label: Message, at: Instant | null): Cell {
  return {reading: 'lost', level, word: label, at, facts: {}};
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

export type CellSource<T, Host> = {
  readonly service: ServiceId;
  readonly hosts: readonly (Host & {readonly host: HostName; readonly reading: Reading<T>})[];
  /** The findings about successful readings. They determine the levels of the cells. */
  readonly seen: readonly Finding[];
  cellContent(host: Host, value: T): {readonly word: Message; readonly facts: CellFacts};
  /** Returns the service's finding for a controller that its peers confirm to be down. */
  hostDownFinding(host: Host): Finding;
};

/** Builds one cell per controller, and the findings about failed readings. */
export function serviceCells<T, Host>(
  input: JudgeInput,
  {service, hosts, seen, cellContent: shown, hostDownFinding: gone}: CellSource<T, Host>,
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

/**
 * Returns for how many milliseconds `holds` has been true in consecutive earlier snapshots. Returns null if it was
 * false in the previous snapshot or there is none, which means that this is the first sample of the condition.
 */
export function conditionDurationMs(input: JudgeInput, holds: (snapshot: Snapshot) => boolean): number | null {
  let since: number | null = null;
  for (const earlier of input.history) {
    if (!holds(earlier)) break;
    since = earlier.at;
  }
  return since === null ? null : Math.max(0, input.snapshot.at - since);
}

/** One bad sample makes a condition suspected. Two consecutive bad samples confirm it. */
export type Confirmation = 'confirmed' | 'suspected';

/**
 * Tests whether the current condition also held in the previous snapshot. It stays suspected if there is no previous
 * snapshot or `heldBefore` returns undefined because the data was not read.
 */
export function confirmation(
  input: Pick<JudgeInput, 'history'>,
  heldBefore: (earlier: Snapshot) => boolean | undefined,
): Confirmation {
  const earlier = input.history[0];
  return earlier !== undefined && heldBefore(earlier) === true ? 'confirmed' : 'suspected';
}

/**
 * Returns the lowest fault tolerance among the deployed services. Returns null if none is deployed or the tolerance of
 * any deployed service is unknown, because the minimum of the others could overstate it.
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

/** Returns how many of `all` votes exceed a majority, or 0 if there is no majority. */
export function votesAboveMajority(good: number, all: number): number {
  return Math.max(0, good - majorityOf(all));
}
