// The conditions that must hold before a release upgrade begins.

import {controllersOf} from '../../config/order.ts';
import {slurmSeries, slurmSuccessors} from '../../core/capabilities.ts';
import {distributionNamed} from '../../core/distribution.ts';
import type {Finding} from '../../core/finding.ts';
import {seenValue} from '../../core/reading.ts';
import {objection} from '../common-findings.ts';
import {upToDate} from '../mariadb/backup.ts';
import {allPhases, planSetup} from '../setup.ts';
import {goneSettings} from '../slurm/deploy-site.ts';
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
  if (upToDate(snapshot, config).length < controllersOf(config, 'mariadb').length)
    found.push(objection('MembersNotServing', {service: 'MariaDB'}));
  if (controllersOf(config, 'slurm').length === 0) return found;
  const queue = seenValue(snapshot.shared.slurmCluster)?.jobsByState;
  if (queue === undefined) return [...found, objection('MembersNotServing', {service: 'Slurm'})];
  const states = blockingJobStates(emptyQueue);
  const count = Object.entries(queue).reduce(
    (sum, [state, jobs]) => sum + (states.includes(state.toLowerCase()) ? jobs : 0),
    0,
  );
  if (count > 0) found.push(objection('UpgradeJobs', {count, states: states.join()}));
  const next = distributionNamed(to)?.versions.slurm;
  if (next === undefined || config.slurm.prefix !== undefined) return found;
  const [now, wanted] = [slurmSeries(currentVersions(context)?.slurm ?? ''), slurmSeries(next)];
  const between = slurmSuccessors(now).filter((each) => slurmSuccessors(each).includes(wanted));
  if (!emptyQueue && !between.includes(now))
    found.push(objection('UpgradeSlurmTooFar', {now, wanted, between: between.join(' / '), to}));
  return [...found, ...goneSettings(snapshot, config, next)];
}
