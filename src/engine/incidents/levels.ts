// Adjusts severities over time: a failover within its normal duration is a warning, and `unknown` is kept for
// states that the other controllers cannot explain.

import {isNoResponse} from '../../base/core/error.ts';
import {type Finding, sortFindings} from '../../base/core/finding.ts';
import {type CellLevel, compareLevels, type FindingLevel, type Level, worstLevel} from '../../base/core/level.ts';
import {type HostName, majorityOf, mapServices, type ServiceId} from '../../base/core/service.ts';
import type {Cell, Judgement, ServiceVerdict} from '../../base/core/verdict.ts';
import {relationsOf} from '../findings/catalogue.ts';

/** Whether a majority of the service's controllers was read successfully. */
function majorityReports({services: all}: Judgement, service: ServiceId): boolean {
  const cells = Object.values(all[service].controllers).filter(({reading}) => reading !== 'none');
  return (
    cells.filter(({reading, level}) => reading === 'seen' && level !== 'unknown').length >= majorityOf(cells.length)
  );
}

export function isMajorityReachable({controllers}: Judgement): boolean {
  const all = Object.values(controllers);
  return all.filter(({reach}) => reach === 'seen').length >= majorityOf(all.length);
}

/**
 * `isPassing` means that the finding's start was observed and it is within the normal failover time. A rejected or
 * unparsable response stays unknown.
 */
export function levelOverTime(finding: Finding, raw: Judgement, isPassing: boolean): FindingLevel {
  const {code, level, service = 'host', params} = finding;
  if (level === 'critical') return isPassing ? 'warning' : level;
  if (level !== 'unknown' || !isMajorityReachable(raw)) return level;
  const isUnread = relationsOf(code).unresponsive || (code === 'ReadingLost' && isNoResponse(String(params['reason'])));
  return isPassing || finding.follows !== undefined || (isUnread && majorityReports(raw, service)) ? 'warning' : level;
}

/** Replaces the findings of a judgement and updates every level that depends on them. Unread cells are unchanged. */
export function withFindings(raw: Judgement, findings: readonly Finding[]): Judgement {
  const services = mapServices((id) => serviceWith(raw, id, findings));
  const level = worstLevel([...Object.values(services), ...findings].map((each) => each.level));
  const readNothing = raw.level === 'unknown' && level === 'ok';
  return {...raw, level: readNothing ? 'unknown' : level, services, findings: sortFindings(findings)};
}

function serviceWith(raw: Judgement, id: ServiceId, findings: readonly Finding[]): ServiceVerdict {
  const verdict = raw.services[id];
  if (verdict.level === 'none' || verdict.level === 'ok') return verdict;
  const worst = (all: readonly Finding[], ...locations: readonly string[]): Level =>
    worstLevel(
      all.flatMap((each) =>
        each.service === id && (locations.length === 0 || locations.includes(each.where)) ? [each.level] : [],
      ),
    );
  const lowered = (level: CellLevel, to: Level): CellLevel =>
    level === 'none' || compareLevels(level, to) > 0 ? level : to;
  const cells = Object.entries(verdict.controllers).map(([host, cell]): [HostName, Cell] => {
    const [rawLevel, newLevel] = [worst(raw.findings, host, 'cluster'), worst(findings, host, 'cluster')];
    const isOwnLevel =
      worst(raw.findings, host) === cell.level &&
      !findings.some((each) => each.service === id && each.where === 'cluster' && each.level === cell.level);
    return [
      host,
      cell.reading !== 'seen'
        ? cell
        : {
            ...cell,
            level: isOwnLevel
              ? worst(findings, host)
              : rawLevel === newLevel
                ? cell.level
                : lowered(cell.level, newLevel),
          },
    ];
  });
  const levels = cells.map(([, cell]) =>
    cell.reading === 'lost' && isMajorityReachable(raw) ? 'warning' : cell.level,
  );
  // The service is unknown because too few controllers responded to show whether it is deployed at all.
  const isUnfounded = verdict.level === 'unknown' && !isMajorityReachable(raw);
  return {
    ...verdict,
    controllers: Object.fromEntries(cells),
    level: isUnfounded ? 'unknown' : lowered(verdict.level, worstLevel([...levels, worst(findings)])),
  };
}
