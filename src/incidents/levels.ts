// Adjusts severities over time: a failover within its normal duration is a warning, and `unknown` is kept for
// states that the other controllers cannot explain.

import {
  type CellLevel,
  compareLevels,
  type Finding,
  type FindingLevel,
  type Level,
  rollUp,
  sortFindings,
} from '../core/finding.ts';
import {type HostName, majorityOf, mapServices, type ServiceId} from '../core/service.ts';
import type {Cell, Judgement, ServiceVerdict} from '../core/verdict.ts';

/** A controller or its service says nothing; the others do. */
const silences = [
  'ControllerUnreachable',
  'RedisNotAnswering',
  'RedisSentinelNotAnswering',
  'GaleraSqlSilent',
  'SlurmctldUnasked',
  'GlusterBrickUnseen',
];

/** Whether most controllers of that service were seen, and understood. */
function majorityReports({services: all}: Judgement, service: ServiceId): boolean {
  const cells = Object.values(all[service].controllers).filter(({reading}) => reading !== 'none');
  return (
    cells.filter(({reading, level}) => reading === 'seen' && level !== 'unknown').length >= majorityOf(cells.length)
  );
}

export function majorityAnswers({controllers}: Judgement): boolean {
  const all = Object.values(controllers);
  return all.filter(({reach}) => reach === 'seen').length >= majorityOf(all.length);
}

/** `isPassing`: it was seen to begin, and is within its time. An answer that is refused or not understood stays unknown. */
export function levelOverTime(finding: Finding, raw: Judgement, isPassing: boolean): FindingLevel {
  const {code, level, service = 'host', params} = finding;
  if (level === 'critical') return isPassing ? 'warning' : level;
  if (level !== 'unknown' || !majorityAnswers(raw)) return level;
  const isSilence =
    silences.includes(code) ||
    (code === 'ReadingLost' && ['timeout', 'unreachable'].includes(String(params['reason'])));
  return isPassing || finding.follows !== undefined || (isSilence && majorityReports(raw, service)) ? 'warning' : level;
}

/** The judgement with those findings, and every level that rests on them. A cell that was not seen stays what it is. */
export function withFindings(raw: Judgement, findings: readonly Finding[]): Judgement {
  const services = mapServices((id) => serviceWith(raw, id, findings));
  const level = rollUp([...Object.values(services), ...findings].map((each) => each.level));
  const sawNothing = raw.level === 'unknown' && level === 'ok';
  return {...raw, level: sawNothing ? 'unknown' : level, services, findings: sortFindings(findings)};
}

function serviceWith(raw: Judgement, id: ServiceId, findings: readonly Finding[]): ServiceVerdict {
  const verdict = raw.services[id];
  if (verdict.level === 'none' || verdict.level === 'ok') return verdict;
  const worst = (all: readonly Finding[], ...locations: readonly string[]): Level =>
    rollUp(
      all.flatMap((each) =>
        each.service === id && (locations.length === 0 || locations.includes(each.where)) ? [each.level] : [],
      ),
    );
  const lowered = (level: CellLevel, to: Level): CellLevel =>
    level === 'none' || compareLevels(level, to) > 0 ? level : to;
  const cells = Object.entries(verdict.controllers).map(([host, cell]): [HostName, Cell] => {
    const [was, is] = [worst(raw.findings, host, 'cluster'), worst(findings, host, 'cluster')];
    const own =
      worst(raw.findings, host) === cell.level &&
      !findings.some((each) => each.service === id && each.where === 'cluster' && each.level === cell.level);
    return [
      host,
      cell.reading !== 'seen'
        ? cell
        : {...cell, level: own ? worst(findings, host) : was === is ? cell.level : lowered(cell.level, is)},
    ];
  });
  const levels = cells.map(([, cell]) => (cell.reading === 'lost' && majorityAnswers(raw) ? 'warning' : cell.level));
  // Unknown without a cell or a finding that says so: too few have answered to know whether it is deployed at all.
  const isUnfounded = verdict.level === 'unknown' && !majorityAnswers(raw);
  return {
    ...verdict,
    controllers: Object.fromEntries(cells),
    level: isUnfounded ? 'unknown' : lowered(verdict.level, rollUp([...levels, worst(findings)])),
  };
}
