// Summarises the user checks: whether users can log in, submit and run jobs, store files and use the databases.

import type {Observed} from '../../cluster/service-hosts.ts';
import type {Finding, FindingCode} from '../../core/finding.ts';
import {type Level, worstLevel} from '../../core/level.ts';
import {
  type UserActivity,
  type UserActivityLevels,
  type UserCheckName,
  userActivities,
  userCheckNames,
} from '../../core/user-checks.ts';
import {checkMeanings} from './checks.ts';
import {isRefusedByPolicy} from './findings.ts';
import {hasFailed, isRecent, resultsOf} from './results.ts';

/**
 * A result can be a minute old, so these findings override it. Slurm also accepts a job that must wait for years, and
 * the database check replicates nothing.
 */
const blockers: Readonly<Record<UserActivity, readonly FindingCode[]>> = {
  login: ['VipAbsent'],
  submit: ['SlurmNoController', 'SlurmLeaseNoQuorum', 'SlurmJobTableFull'],
  run: ['SlurmNoController', 'SlurmLeaseNoQuorum', 'SlurmAllNodesReserved'],
  store: ['GlusterQuorumLost', 'GlusterVolumeStopped'],
  database: ['GaleraAllDown', 'GaleraStalled', 'RedisNoMaster'],
};

/** Returns undefined if no controller has a result, as on a cluster that other tools have built. */
export function userActivityLevels(observed: Observed, findings: readonly Finding[]): UserActivityLevels | undefined {
  const checked = userCheckNames.filter((name) => resultsOf(observed, name).length > 0);
  if (checked.length === 0) return undefined;
  const problems = findings.filter(({level}) => level !== 'info');
  const levels = userActivities.flatMap((activity): readonly (readonly [UserActivity, Level])[] => {
    if (problems.some(({code}) => blockers[activity].includes(code))) return [[activity, 'critical']];
    const names = checked.filter((name) => checkMeanings[name].activities.includes(activity));
    return names.length === 0 ? [] : [[activity, worstLevel(names.map((name) => checkLevel(observed, name)))]];
  });
  return Object.fromEntries(levels);
}

function checkLevel(observed: Observed, name: UserCheckName): Level {
  const results = resultsOf(observed, name).filter((each) => isRecent(each) && !isRefusedByPolicy(observed, each));
  if (results.some(hasFailed)) return results.some(({failures}) => failures === 0) ? 'warning' : 'critical';
  return results.length > 0 && results.every(({failures}) => failures === 0) ? 'ok' : 'unknown';
}
