// Starts the lease, munge and the Slurm daemons for `start --degraded`.

import {leaseUnits} from '../../base/core/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith, isComputeNode, leaseVoters} from '../../engine/config/hosts.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {among, queueStart, type StartContext, startUnit} from '../start-part.ts';
import {check} from '../step.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {slurmControl} from './control.ts';
import {mungeUnit} from './deploy-munge.ts';
import {slurmPaths} from './paths.ts';

export function startSlurm({snapshot, config, hosts}: StartContext): PlanFragment {
  const members = among(hosts, controllersWith(config, 'slurm'));
  const {isLeased} = slurmControl(snapshot, config);
  const voters = isLeased ? among(hosts, leaseVoters(config)) : [];
  const {bin, state} = slurmPaths(config);
  return stageFragment('start-slurm', t('start the Slurm controllers'), [
    ...voters.flatMap((on) => Object.values(leaseUnits).map((unit) => startUnit(on, unit))),
    ...members.map((on) => startUnit(on, mungeUnit)),
    ...among(hosts, accountingHosts(config)).map((on) => queueStart(on, 'slurmdbd.service')),
    ...members.map((on) => ({
      ...startUnit(on, 'slurmctld.service'),
      before: isLeased ? [] : mountChecks(config, state),
      after: [check('slurm-in-control', {bin})],
    })),
    ...hosts.filter((on) => isComputeNode(config, on)).map((on) => queueStart(on, 'slurmd.service')),
  ]);
}
