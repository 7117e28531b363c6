// Turns failed user checks into findings. A failure whose cause is unknown is reported only if no other finding can
// explain it, so that the status is never ok while users are affected, and an outage is not listed twice.

import {amendFinding, type Finding, type FindingCode} from '../../../base/core/finding.ts';
import type {Text} from '../../../base/core/message.ts';
import {hasFailed, isRecent, type UserCheckName, userCheckNames} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {type KnownCause, knownCauses} from './causes.ts';
import {checkMeanings} from './checks.ts';
import {type HostResult, resultsOf} from './results.ts';

/** Any check can fail while one of these findings exists. */
const disruptions: readonly FindingCode[] = [
  'ControllerLost',
  'ControllerUnreachable',
  'NodePartitioned',
  'NetworkLinkLost',
  'DiskHung',
  'OperationLockHeld',
];

export function userCheckFindings(
  observed: Observed,
  others: readonly Finding[],
  checks: readonly UserCheckName[] = userCheckNames,
): readonly Finding[] {
  const failures = checks
    .map((name) => ({name, failed: resultsOf(observed, name).filter(hasFailed)}))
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
    if (known === undefined && !isExplained(name, [...others, ...findings]))
      findings.push(unexplainedFinding(observed, name, failed));
  return findings;
}

function matchingLine({error, logs}: HostResult, {pattern}: KnownCause): string | undefined {
  return pattern.test(error) ? error : logs.findLast((line) => pattern.test(line));
}

function knownCauseOf(name: UserCheckName, failed: readonly HostResult[]): KnownCause | undefined {
  return knownCauses.find(
    (known) => known.checks?.includes(name) !== false && failed.some((each) => matchingLine(each, known) !== undefined),
  );
}

function isExplained(name: UserCheckName, findings: readonly Finding[]): boolean {
  const {services, activities} = checkMeanings[name];
  const isDependencyUnwell = ({level, service}: Finding): boolean =>
    level !== 'info' && service !== undefined && services.includes(service);
  return (
    activities.length === 0 || findings.some((each) => disruptions.includes(each.code) || isDependencyUnwell(each))
  );
}

/**
 * The finding names the hosts that show the cause, even after one failure, because the fix must reach them all. The
 * check may also fail on others, as clients of those.
 */
function causeFinding(observed: Observed, name: UserCheckName, known: KnownCause): Finding {
  const sources = resultsOf(observed, name).filter((each) => isRecent(each) && matchingLine(each, known) !== undefined);
  const [error = ''] = sources.map((each) => matchingLine(each, known)?.replace(/^\[[^\]]*\] /, ''));
  const {params, ...context} = commonParts(name, sources);
  return {
    ...context,
    code: 'UserCheckFailed',
    params: {...params, reason: known.id, cause: known.cause(), fix: known.fix(), error},
  };
}

/** A few nodes that do not respond are normal in a large cluster, and knowing the cause makes that no worse. */
function withLevelOfNodes(finding: Finding, others: readonly Finding[]): Finding {
  if (finding.params['name'] !== 'nodes') return finding;
  return amendFinding(finding, {level: others.find(({code}) => code === 'SlurmNodesDown')?.level ?? 'info'});
}

/** Whether Slurm has rejected the test job by a rule of the site, which need not apply to real users. */
export function isRefusedByPolicy({config}: Observed, result: HostResult): boolean {
  const isRejection = /allocation failure: (?!Unable to contact|Socket|Zero Bytes|Connection|Communication)/;
  return (
    result.name === 'job' &&
    config.health?.user === undefined &&
    isRejection.test(result.error) &&
    knownCauseOf('job', [result]) === undefined
  );
}

function unexplainedFinding(observed: Observed, name: UserCheckName, failed: readonly HostResult[]): Finding {
  const {params, ...context} = commonParts(name, failed);
  const error = failed[0]?.error ?? '';
  if (failed.every((each) => isRefusedByPolicy(observed, each)))
    return {...context, code: 'UserCheckJobRefused', level: 'info', params: {error}};
  // The result of a controller that has just recovered can be 10 s behind.
  const passesElsewhere = resultsOf(observed, name).some(({failures}) => failures === 0);
  const level = passesElsewhere ? 'warning' : context.level;
  return {...context, code: 'UserCheckUnexplained', level, params: {...params, error}};
}

type CommonParts = Pick<Finding, 'level' | 'where' | 'service' | 'evidence'> & {
  readonly params: {readonly name: UserCheckName; readonly effect: Text; readonly hosts: string};
};

function commonParts(name: UserCheckName, failed: readonly HostResult[]): CommonParts {
  const {level, services, effect} = checkMeanings[name];
  // The error of the check `nodes` is the list of the nodes that do not respond.
  const hosts = failed.map(({host, error}) => (name === 'nodes' ? error : host));
  const raw = failed.flatMap(({host, error, logs}) => [error, ...logs].map((line) => `${host}: ${line}`)).join('\n');
  return {
    level,
    where: hosts.length === 1 && name !== 'nodes' ? hosts.join() : 'cluster',
    service: services[0],
    params: {name, effect: effect(), hosts: hosts.join(', ')},
    evidence: {command: `/usr/local/lib/hpcha/user-checks ${name}`, raw},
  };
}
