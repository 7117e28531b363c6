// Summarises the user checks: whether users can log in, submit and run jobs, store files and use the databases.

import type {Finding, FindingCode} from '../../../base/core/finding.ts';
import {type Level, worstLevel} from '../../../base/core/level.ts';
import {
  failuresToConfirm,
  type UserActivity,
  type UserActivityLevels,
  type UserCheckName,
  userActivities,
  userCheckNames,
} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {controllersWith} from '../../config/hosts.ts';
import {userChecksOn} from '../../config/user-checks.ts';
import {consequences} from '../../incidents/consequences.ts';
import {checkMeanings} from './checks.ts';
import {isRefusedByPolicy} from './findings.ts';
import {type HostResult, hasFailed, isRecent, resultsOf} from './results.ts';

type Blocker = (finding: Finding) => boolean;

/**
 * A result can be a minute old, so these findings override it. Slurm also accepts a job that must wait for years, and
 * the database check replicates nothing.
 */
const blockers: Readonly<Record<UserActivity, readonly Blocker[]>> = {
  login: [hasCode(...consequences.keepalived.outage), blocksSignIn],
  submit: [hasCode(...consequences.slurm.outage, 'SlurmJobTableFull')],
  run: [hasCode(...consequences.slurm.outage, 'SlurmAllNodesReserved')],
  store: [hasCode(...consequences.glusterfs.outage)],
  database: [hasCode(...consequences.mariadb.outage, ...consequences.redis.outage, 'GaleraStalled')],
};

/** With these findings the checks pass, although one server returns other data than the rest. */
const impairments: Partial<Record<FindingCode, UserActivity>> = {
  GaleraNotApplying: 'database',
  GaleraDataDiffers: 'database',
};

/** Returns undefined if no controller has a result, as on a cluster that other tools have built. */
export function userActivityLevels(observed: Observed, findings: readonly Finding[]): UserActivityLevels | undefined {
  const checked = userCheckNames.filter((name) => resultsOf(observed, name).length > 0);
  if (checked.length === 0) return undefined;
  const problems = findings.filter(({level}) => level !== 'info');
  const expected = controllersWith(observed.config, 'slurm')
    .flatMap((controller) => userChecksOn(observed.config, controller))
    .flatMap((name) => checkMeanings[name].activities);
  const levels = userActivities.flatMap((activity): readonly (readonly [UserActivity, Level])[] => {
    const byFindings = problems
      .filter((finding) => blockers[activity].some((blocks) => blocks(finding)))
      .map(({level}): Level => (level === 'unknown' ? 'unknown' : 'critical'));
    const byChecks = checked
      .filter((name) => checkMeanings[name].activities.includes(activity))
      .map((name) => checkLevel(usableResults(observed, name, problems)));
    const byImpairments = problems.filter(({code}) => impairments[code] === activity).map((): Level => 'warning');
    const all = [...byFindings, ...byImpairments, ...byChecks];
    if (all.length > 0) return [[activity, worstLevel(all)]];
    return expected.includes(activity) ? [[activity, 'unknown']] : [];
  });
  return Object.fromEntries(levels);
}

function hasCode(...codes: readonly FindingCode[]): Blocker {
  return ({code}) => codes.includes(code);
}

/** The portal's check reaches nginx, but does not sign in. */
function blocksSignIn({code, level, params}: Finding): boolean {
  return code === 'WebServiceNowhere' && level === 'critical' && params['name'] === 'auth';
}

function usableResults(observed: Observed, name: UserCheckName, problems: readonly Finding[]): readonly HostResult[] {
  // Without the mount no write is attempted, so none fails.
  const lacksMount = ({host}: HostResult): boolean =>
    problems.some(({code, where}) => code === 'GlusterMountMissing' && where === host);
  return resultsOf(observed, name)
    .filter((each) => isRecent(each) && !isRefusedByPolicy(observed, each))
    .map((each) => (name === 'store' && lacksMount(each) ? {...each, failures: failuresToConfirm} : each));
}

function checkLevel(results: readonly HostResult[]): Level {
  if (results.some(hasFailed)) return results.some(({failures}) => failures === 0) ? 'warning' : 'critical';
  return results.length > 0 && results.every(({failures}) => failures === 0) ? 'ok' : 'unknown';
}
