// The conditions that must hold before a release upgrade begins.

import {findDistribution} from '../../base/core/distribution.ts';
import type {Finding} from '../../base/core/finding.ts';
import {hasSchedmdSlurm} from '../../base/core/software.ts';
import {slurmSeries, slurmSuccessors} from '../../base/core/upgrade-compatibility.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {JobQuery} from '../action.ts';
import {shellProgram} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {syncedControllers} from '../mariadb/backup-steps.ts';
import {surveyOf} from '../platform.ts';
import {allPhases, planSetup} from '../setup.ts';
import {removedSettings} from '../slurm/deploy-site.ts';
import {slurmPaths} from '../slurm/paths.ts';
import type {UpgradeContext} from './input.ts';
import type {ReleaseContext} from './release-context.ts';
import {blockingJobStates, currentVersions, slurmAdminHost} from './release-context.ts';

/** The counts of the Slurm probe will not do: they are up to 30 s old, and include the job of the user checks. */
export function blockingJobQueries({snapshot, config, input}: Omit<UpgradeContext, 'overrides'>): readonly JobQuery[] {
  const on = slurmAdminHost(config);
  if (input.to === undefined || on === undefined || snapshot.shared.slurmCluster.kind !== 'seen') return [];
  const states = blockingJobStates(input.emptyQueue).join();
  return [{on, argv: shellProgram('upgrade/blocking-jobs', slurmPaths(config).bin, states)}];
}

export function releaseBlockers(context: ReleaseContext): readonly Finding[] {
  const {
    snapshot,
    config,
    input: {to, emptyQueue},
  } = context;
  // Anything that would block the start afterwards must be known before the cluster is stopped.
  const start = planSetup({...context, input: allPhases});
  const found = start.kind === 'refusal' ? [...start.findings] : [];
  if (syncedControllers(snapshot, config).length < controllersWith(config, 'mariadb').length)
    found.push(criticalFinding('MembersNotServing', {service: 'MariaDB'}));
  if (controllersWith(config, 'slurm').length === 0) return found;
  if (snapshot.shared.slurmCluster.kind !== 'seen')
    return [...found, criticalFinding('MembersNotServing', {service: 'Slurm'})];
  const jobs = snapshot.jobCount ?? {why: t('it was not queried')};
  if ('why' in jobs) return [...found, criticalFinding('UpgradeJobsUnknown', {why: jobs.why})];
  const states = blockingJobStates(emptyQueue).join();
  if (jobs.count > 0) found.push(criticalFinding('UpgradeJobs', {count: jobs.count, states}));
  const next = findDistribution(to)?.versions.slurm;
  const hasOwnPackages = config.nodes.controllers.some(({hostname}) =>
    hasSchedmdSlurm(surveyOf(snapshot, hostname)?.packages ?? {}),
  );
  if (next === undefined || config.slurm.prefix !== undefined || hasOwnPackages) return found;
  const [now, wanted] = [slurmSeries(currentVersions(context)?.slurm ?? ''), slurmSeries(next)];
  const between = slurmSuccessors(now).filter((each) => slurmSuccessors(each).includes(wanted));
  if (!emptyQueue && !between.includes(now))
    found.push(criticalFinding('UpgradeSlurmTooFar', {now, wanted, between: between.join(' / '), to}));
  return [...found, ...removedSettings(snapshot, config, next)];
}
