// The conditions that must hold before a release upgrade begins.

import {findDistribution} from '../../base/core/distribution.ts';
import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import {hasSchedmdSlurm} from '../../base/core/software.ts';
import {slurmSeries, slurmSuccessors} from '../../base/core/upgrade-compatibility.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {criticalFinding} from '../common-findings.ts';
import {syncedControllers} from '../mariadb/backup-steps.ts';
import {surveyOf} from '../platform.ts';
import {allPhases, planSetup} from '../setup.ts';
import {removedSettings} from '../slurm/deploy-site.ts';
import type {ReleaseContext} from './release-context.ts';
import {blockingJobStates, currentVersions} from './release-context.ts';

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
  const queue = readingValue(snapshot.shared.slurmCluster)?.jobsByState;
  if (queue === undefined) return [...found, criticalFinding('MembersNotServing', {service: 'Slurm'})];
  const states = blockingJobStates(emptyQueue);
  const count = Object.entries(queue).reduce(
    (sum, [state, jobs]) => sum + (states.includes(state.toLowerCase()) ? jobs : 0),
    0,
  );
  // Slurm's count may include the one job of the user checks. The step that closes the queue tells that from a user's.
  if (count > 1) found.push(criticalFinding('UpgradeJobs', {count, states: states.join()}));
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
