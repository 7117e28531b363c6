// Builds the cells of the status table. A cell shows one service on one controller.

import type {Finding} from '../base/core/finding.ts';
import type {Message} from '../base/core/message.ts';
import type {Instant, Reading} from '../base/core/reading.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import type {Cell} from '../base/core/verdict.ts';
import {word} from '../base/text/cells.ts';
import type {Presence} from '../engine/cluster/presence.ts';
import {presenceFromPeers} from '../engine/cluster/presence.ts';
import type {JudgeInput} from './judge-types.ts';
import {worstLevelOn} from './service-judgement.ts';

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
  const {presence} = presenceFromPeers(input, host);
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
