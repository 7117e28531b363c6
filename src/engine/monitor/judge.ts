// Judges a snapshot: first each service, then the cross-service rules, then the overall level. This is pure.

import {type Finding, sortFindings} from '../../base/core/finding.ts';
import {type Level, worstLevel} from '../../base/core/level.ts';
import {type HostName, mapServices, type ServiceId} from '../../base/core/service.ts';
import {type PerHostProbe, readingOf} from '../../base/core/snapshot.ts';
import type {Cell, Judgement, ServiceVerdict} from '../../base/core/verdict.ts';
import {word} from '../../base/text/cells.ts';
import {noneCell} from '../../probes/cells.ts';
import type {JudgeInput, ServiceJudgement} from '../../probes/judge-types.ts';
import {clusterTolerance} from '../../probes/tolerance.ts';
import {vipOwners} from '../cluster/keepalived.ts';
import {isBuiltByOthers} from '../cluster/ownership.ts';
import {presenceFromPeers} from '../cluster/presence.ts';
import {withReplicaCount} from '../cluster/replica-count.ts';
import {judgeCrossService} from './cross-service.ts';
import {judgeService} from './judge-service.ts';
import {withMajorityLoss} from './majority-loss.ts';
import {withAdoptionRemedy, withDegradedRemedy, withMaintenanceRemedy} from './remedies.ts';
import {userActivityLevels} from './user-checks/activities.ts';
import {userCheckFindings} from './user-checks/findings.ts';

/**
 * The overall level is the worst of all services and findings (critical > unknown > warning > ok). A service that is
 * not enabled, not deployed or not probed does not count. Nothing that could not be read is ever ok.
 */
export function judge(given: JudgeInput): Judgement {
  const input = {...given, config: withReplicaCount(given)};
  const parts = mapServices((id) =>
    id === 'host' ? judgeService(id, input) : unlessNotDeployed(input, id, judgeService(id, input)),
  );
  const services = mapServices((id) => withOffCells(input, id, parts[id].verdict));
  const cross = judgeCrossService(input, services);
  const ofServices = [...Object.values(parts).flatMap((part) => part.findings), ...cross];
  const all = [...ofServices, ...userCheckFindings(input, ofServices)];
  const users = userActivityLevels(input, all);
  const findings = sortFindings(withMajorityLoss(input.config, withUsableRemedies(input, all)));
  return {
    cluster: input.config.cluster.name,
    at: input.snapshot.at,
    level: overallLevel(input, services, findings),
    tolerance: clusterTolerance(services),
    vip: {address: input.config.network.vip, owners: vipOwners(input)},
    controllers: controllersOfJudgement(input),
    services,
    ...(users && {users}),
    findings,
  };
}

function withUsableRemedies({snapshot, config}: JudgeInput, findings: readonly Finding[]): readonly Finding[] {
  const forOwner = isBuiltByOthers(snapshot) ? findings.map(withAdoptionRemedy) : findings;
  return withDegradedRemedy({snapshot, config}, withMaintenanceRemedy(snapshot, forOwner));
}

/**
 * Ignores a service that every responding controller reports as not installed, even while another controller is
 * unreachable. That controller has its own finding, which each missing service would otherwise repeat. This applies
 * only if the responding controllers outnumber the others: one reinstalled controller must not speak for two
 * unreachable ones that have all the data.
 */
function unlessNotDeployed(input: JudgeInput, id: PerHostProbe & ServiceId, part: ServiceJudgement): ServiceJudgement {
  const readings = input.config.nodes.controllers.map((each) => ({
    reading: readingOf(input.snapshot, id, each.hostname),
    reach: readingOf(input.snapshot, 'reach', each.hostname),
  }));
  const absent = readings.filter(({reading}) => reading.kind === 'none' && reading.why === 'not-deployed').length;
  const unread = readings.filter(({reading}) => reading.kind === 'lost').length;
  const isAbsentOrUnreachable = readings.every(
    ({reading, reach}) => reading.kind === 'none' || (reading.kind === 'lost' && reach.kind === 'lost'),
  );
  if (absent === 0 || !isAbsentOrUnreachable) return part;
  if (absent <= unread)
    return {...part, verdict: {...part.verdict, level: worstLevel([part.verdict.level, 'unknown'])}};
  const cells = Object.entries(part.verdict.controllers).map(([host, cell]): [HostName, Cell] => [
    host,
    cell.reading === 'lost' ? {...cell, level: 'none', word: word('not-seen')} : cell,
  ]);
  const controllers = Object.fromEntries(cells);
  return {
    verdict: {...part.verdict, level: 'none', line: word('not-deployed'), tolerance: null, controllers},
    findings: [],
  };
}

/** A snapshot without any successful reading is unknown, although an empty list of levels would roll up to ok. */
function overallLevel(
  input: JudgeInput,
  services: Readonly<Record<ServiceId, ServiceVerdict>>,
  findings: readonly Finding[],
): Level {
  const given = [...Object.values(services).map((each) => each.level), ...findings.map((each) => each.level)];
  const level = worstLevel(given);
  return level === 'ok' && !hasAnyReading(input) ? 'unknown' : level;
}

function hasAnyReading({snapshot, config}: JudgeInput): boolean {
  return config.nodes.controllers.some((controller) =>
    Object.values(snapshot.hosts).some((readings) => readings[controller.hostname]?.kind === 'seen'),
  );
}

function controllersOfJudgement(input: JudgeInput): Judgement['controllers'] {
  const entries = input.config.nodes.controllers.map((controller): [HostName, Judgement['controllers'][HostName]] => [
    controller.hostname,
    {
      address: controller.ip_address,
      reach: readingOf(input.snapshot, 'reach', controller.hostname).kind,
      confirmedLost: presenceFromPeers(input, controller.hostname).presence === 'lost',
    },
  ]);
  return Object.fromEntries(entries);
}

/** Adds a cell for each controller on which the service is disabled. A missing cell would be shown as still loading. */
function withOffCells({config}: JudgeInput, id: ServiceId, verdict: ServiceVerdict): ServiceVerdict {
  const off = config.nodes.controllers.filter(
    ({hostname, services}) => id !== 'host' && !services[id] && verdict.controllers[hostname] === undefined,
  );
  return off.length === 0
    ? verdict
    : {
        ...verdict,
        controllers: {
          ...verdict.controllers,
          ...Object.fromEntries(off.map(({hostname}) => [hostname, noneCell('not-enabled')])),
        },
      };
}
