// Turns failed user checks into findings. A failure whose cause is unknown is reported only if no other finding can
// explain it, so that the status is never ok while users are affected, and an outage is not listed twice.

import {amendFinding, type Finding, type FindingCode} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {isRealUserCheck} from '../../../base/core/real-users.ts';
import {hasFailed, isRecent, type UserCheckName, userCheckNames} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {hostNamed, slurmNodes} from '../../config/hosts.ts';
import {relationsOf} from '../../findings/catalogue.ts';
import {type KnownCause, knownCauseOf, matchingLine} from './causes.ts';
import {checkMeanings, runsRealJob} from './checks.ts';
import {cluesOf, describeChange, passesElsewhere} from './clues.ts';
import {realUserFindings} from './real-users.ts';
import {isRefusedByPolicy, untriedFindings} from './refusals.ts';
import {type HostResult, hasPassedNow, placeOf, resultsOf} from './results.ts';

/** Any check can fail while one of these findings exists. */
const disruptions: readonly FindingCode[] = [
  'ControllerLost',
  'ControllerUnreachable',
  'NodePartitioned',
  'NetworkLinkLost',
  'DiskHung',
  'OperationLockHeld',
];

/** A check comes after those that it needs, because their findings explain its failure. */
const dependents: readonly UserCheckName[] = ['job', 'run', 'srun', 'login', 'signin'];

export function userCheckFindings(
  observed: Observed,
  others: readonly Finding[],
  checks: readonly UserCheckName[] = userCheckNames,
): readonly Finding[] {
  const ordered = checks
    .filter((name) => !isRealUserCheck(name))
    .toSorted((a, b) => dependents.indexOf(a) - dependents.indexOf(b));
  const failures = ordered
    .map((name) => ({name, failed: resultsOf(observed, name).filter((each) => isOutage(observed, each))}))
    .filter(({failed}) => failed.length > 0)
    .map((failure) => ({...failure, known: knownCauseOf(failure.name, failure.failed)}));
  const explained = failures.flatMap(({name, known}) =>
    known === undefined || others.some(({code}) => known.reportedAs?.includes(code))
      ? []
      : [withLevelOfNodes(causeFinding(observed, name, known), others)],
  );
  // One cause, such as a name that does not resolve, can fail several checks.
  const findings = [...Map.groupBy(explained, ({params}) => params['reason']).values()].flatMap(
    (same) => same.find(({level}) => level === 'critical') ?? same.slice(0, 1),
  );
  for (const {name, failed, known} of failures)
    if (known === undefined && !isExplained(name, failed, [...others, ...findings]))
      findings.push(withLevelOfNodes(unexplainedFinding(observed, name, failed), others));
  for (const name of ordered) {
    const slow = resultsOf(observed, name).filter((each) => isRecent(each) && each.usualMs !== undefined);
    if (
      slow.length > 0 &&
      checkMeanings[name].activities.length > 0 &&
      !isExplained(name, slow, [...others, ...findings])
    )
      findings.push(slowFinding(observed, name, slow));
  }
  return [...findings, ...untriedFindings(observed, ordered), ...realUserFindings(observed, checks)];
}

function isOutage(observed: Observed, result: HostResult): boolean {
  return hasFailed(result) && !isRefusedByPolicy(observed, result);
}

function isExplained(name: UserCheckName, failed: readonly HostResult[], findings: readonly Finding[]): boolean {
  const {services, activities, isUsersPath} = checkMeanings[name];
  if (findings.some(({code}) => disruptions.includes(code))) return true;
  // Slurm's findings name the nodes that do not respond. Only a change on one of them adds something.
  if (name === 'nodes') return !failed.some(({host, changes = []}) => changes.some((each) => each.host !== host));
  const isDependencyUnwell = (finding: Finding): boolean =>
    finding.level !== 'info' &&
    services.some((service) => service === finding.service) &&
    (!isUsersPath || canStopUsers(finding));
  return activities.length === 0 || findings.some(isDependencyUnwell);
}

/** A large cluster always has some warning, such as a drained node or a file that differs. Those must hide no outage. */
function canStopUsers({code, level}: Finding): boolean {
  const isRelatedToFailures = Object.keys(relationsOf(code)).some((relation) => relation !== 'followsChecks');
  return level !== 'warning' || isRelatedToFailures;
}

/**
 * The finding names the hosts that show the cause, even after one failure, because the fix must reach them all. The
 * check may also fail on others, as clients of those.
 */
function causeFinding(observed: Observed, name: UserCheckName, known: KnownCause): Finding {
  const sources = resultsOf(observed, name).filter((each) => isRecent(each) && matchingLine(each, known) !== undefined);
  const [error = ''] = sources.map((each) => matchingLine(each, known)?.replace(/^\[[^\]]*\] /, ''));
  const {params, ...context} = commonParts(observed, name, sources);
  return {
    ...context,
    level: known.level ?? context.level,
    code: 'UserCheckFailed',
    params: {...params, reason: known.id, cause: known.cause(), fix: known.fix(), error},
  };
}

/** A few nodes that do not respond are normal in a large cluster, and knowing the cause makes that no worse. */
function withLevelOfNodes(finding: Finding, others: readonly Finding[]): Finding {
  if (finding.params['name'] !== 'nodes') return finding;
  return amendFinding(finding, {level: others.find(({code}) => code === 'SlurmNodesDown')?.level ?? 'info'});
}

function unexplainedFinding(observed: Observed, name: UserCheckName, failed: readonly HostResult[]): Finding {
  const {params, ...context} = commonParts(observed, name, failed);
  // The result of a controller that has just recovered can be 10 s behind.
  const isPartial = !runsRealJob(name) && resultsOf(observed, name).some(hasPassedNow);
  const level = isPartial ? 'warning' : context.level;
  return {...context, code: 'UserCheckUnexplained', level, params: {...params, error: failed[0]?.error ?? ''}};
}

function slowFinding(observed: Observed, name: UserCheckName, slow: readonly HostResult[]): Finding {
  const {params, ...context} = commonParts(observed, name, slow);
  const [seconds = 0, usual = 0] = [slow[0]?.ms, slow[0]?.usualMs].map((ms = 0) => Math.ceil(ms / 100) / 10);
  return {...context, code: 'UserCheckSlow', level: 'warning', params: {...params, seconds, usual}};
}

type CommonParts = Pick<Finding, 'level' | 'where' | 'service' | 'evidence'> & {
  readonly params: {readonly name: UserCheckName; readonly effect: Text; readonly hosts: string; readonly clues: Text};
};

/** As for nodes that are down, jobs that fail on a small share of the nodes are a warning. */
const criticalShareOfNodes = 0.2;

function commonParts(observed: Observed, name: UserCheckName, failed: readonly HostResult[]): CommonParts {
  const {level, services, effect} = checkMeanings[name];
  // The error of the check `nodes` is the list of the nodes that do not respond.
  const hosts = [...new Set(failed.map((each) => (name === 'nodes' ? each.error : placeOf(each))))];
  const raw = failed.flatMap((each) => [
    ...[each.error, ...each.logs].map((line) => `${placeOf(each)}: ${line}`),
    ...(each.changes ?? []).map((change) => `${change.host}: ${describeChange(change)}`),
  ]);
  const isFewNodes =
    runsRealJob(name) &&
    hosts.length <= criticalShareOfNodes * slurmNodes(observed.config).length &&
    passesElsewhere(observed, name, failed).length > 0;
  const isOneHost =
    name === 'nodes'
      ? hostNamed(observed.config, hosts.join()) !== undefined
      : hosts.length === 1 && (runsRealJob(name) || failed[0]?.place === undefined);
  return {
    level: isFewNodes ? 'warning' : level,
    where: isOneHost ? hosts.join() : 'cluster',
    service: services[0],
    params: {name, effect: effect(), hosts: hosts.join(', '), clues: cluesOf(observed, name, failed)},
    evidence: {command: `/usr/local/lib/hpcha/user-checks ${name}`, raw: raw.join('\n')},
  };
}
