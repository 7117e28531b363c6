// Summarises the user checks: whether users can log in, submit and run jobs, store files and use the databases.

import type {Finding} from '../../../base/core/finding.ts';
import {type Level, worstLevel} from '../../../base/core/level.ts';
import type {ServiceId} from '../../../base/core/service.ts';
import {
  failuresToConfirm,
  hasFailed,
  isRecent,
  type UserActivity,
  type UserActivityLevels,
  type UserCheckName,
  userActivities,
  userCheckNames,
} from '../../../base/core/user-checks.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {controllersWith} from '../../config/hosts.ts';
import {userChecksOn} from '../../config/user-checks.ts';
import {relationsOf} from '../../findings/catalogue.ts';
import {knownCauseOf} from './causes.ts';
import {checkMeanings, runsRealJob} from './checks.ts';
import {isRefusedByPolicy} from './refusals.ts';
import {type HostResult, resultsOf} from './results.ts';

const requiredServices: Readonly<Record<UserActivity, readonly ServiceId[]>> = {
  login: ['keepalived'],
  submit: ['slurm'],
  run: ['slurm'],
  store: ['glusterfs'],
  database: ['mariadb', 'redis'],
};

/** Returns undefined if no controller has a result, as on a cluster that other tools have built. */
export function userActivityLevels(observed: Observed, findings: readonly Finding[]): UserActivityLevels | undefined {
  const checked = userCheckNames.filter((name) => resultsOf(observed, name).length > 0);
  if (checked.length === 0) return undefined;
  const problems = findings.filter(({level}) => level !== 'info');
  const enabled = controllersWith(observed.config, 'slurm').flatMap((each) => userChecksOn(observed.config, each));
  // What a site's rules keep the probe user from doing says nothing about its real users.
  const isRefused = (name: UserCheckName): boolean =>
    checked.includes(name) && resultsOf(observed, name).every((each) => isRefusedByPolicy(observed, each));
  const expected = enabled.flatMap((name) =>
    checkMeanings[name].activities.filter((each) => each === 'run' || !isRefused(name)),
  );
  const levels = userActivities.flatMap((activity): readonly (readonly [UserActivity, Level])[] => {
    const byFindings = problems
      .filter((finding) => isBlockedBy(activity, finding))
      .map(({level}): Level => (level === 'unknown' ? 'unknown' : 'critical'));
    const byChecks = checked
      .filter((name) => checkMeanings[name].activities.includes(activity) && !runsRealJob(name) && !isRefused(name))
      .map((name) => checkLevel(usableResults(observed, name, problems).map((each) => forActivity(activity, each))));
    const byJobs = activity === 'run' && enabled.includes('run') ? realJobLevels(observed, problems) : [];
    const byImpairments = problems
      .filter(({code}) => relationsOf(code).impairs === activity)
      .map((): Level => 'warning');
    const all = [...byFindings, ...byImpairments, ...byChecks, ...byJobs];
    if (all.length > 0) return [[activity, worstLevel(all)]];
    return expected.includes(activity) ? [[activity, 'unknown']] : [];
  });
  return Object.fromEntries(levels);
}

/**
 * A result can be a minute old, so these findings override it. Slurm also accepts a job that must wait for years, and
 * the database check replicates nothing.
 */
function isBlockedBy(activity: UserActivity, finding: Finding): boolean {
  const {outageOf, blocks = []} = relationsOf(finding.code);
  if (blocks.includes(activity) || (activity === 'login' && blocksSignIn(finding))) return true;
  return outageOf !== undefined && requiredServices[activity].includes(outageOf);
}

/** The last sign-in can be a minute old. */
function blocksSignIn({code, level, params}: Finding): boolean {
  return code === 'WebServiceNowhere' && level === 'critical' && params['name'] === 'auth';
}

function usableResults(observed: Observed, name: UserCheckName, problems: readonly Finding[]): readonly HostResult[] {
  // Without the mount no write is attempted, so none fails.
  const lacksMount = ({host}: HostResult): boolean =>
    problems.some(({code, where}) => code === 'GlusterMountMissing' && where === host);
  return resultsOf(observed, name)
    .filter((each) => isRecent(each) && each.untried === undefined && !isRefusedByPolicy(observed, each))
    .map((each) => (name === 'store' && lacksMount(each) ? {...each, failures: failuresToConfirm} : each));
}

/** Slurm still accepts a job while it has no node for it. */
function forActivity(activity: UserActivity, result: HostResult): HostResult {
  const lacksNode = activity === 'submit' && knownCauseOf(result.name, [result])?.id === 'no-node';
  return lacksNode ? {...result, failures: 0} : result;
}

/** Running jobs is ok only if a real job has just run. Results of format 1 are from before there were any. */
function realJobLevels(observed: Observed, problems: readonly Finding[]): readonly Level[] {
  if (resultsOf(observed, 'job').every(({ms}) => ms === undefined)) return [];
  return [checkLevel(userCheckNames.filter(runsRealJob).flatMap((name) => usableResults(observed, name, problems)))];
}

function checkLevel(results: readonly HostResult[]): Level {
  if (results.some(hasFailed)) return results.some(({failures}) => failures === 0) ? 'warning' : 'critical';
  return results.length > 0 && results.every(({failures}) => failures === 0) ? 'ok' : 'unknown';
}
