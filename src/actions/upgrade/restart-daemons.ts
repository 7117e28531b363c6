// Restarts the daemons that keep running during an upgrade. Packages are installed with restarts forbidden, so these
// would otherwise run their old version until the next boot.

import {type Argv, script} from '../../base/core/argv.ts';
import type {HostName} from '../../base/core/service.ts';
import {leaseUnits} from '../../base/core/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed, hasSlurmLease, leaseVoters} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {runAlways, waitOnly} from '../command-operations.ts';
import {type HostStep, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {runOnce} from '../progress-markers.ts';
import {mungeUnit} from '../slurm/deploy-munge.ts';
import {commandSucceeds, etcdIsHealthy} from '../slurm/lease/command.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {grafana, prometheus, proxyUnit} from '../web/paths.ts';

/** Those that neither `maintenance on` nor `stop` is sure to end. */
const controllerDaemons: readonly string[] = [
  ...['keepalived.service', mungeUnit, 'chrony.service', 'garb.service'],
  ...[proxyUnit, leaseUnits.etcd, prometheus.unit, grafana.unit],
];

/** The Gluster client is not among them, because running jobs would lose their open files. */
const nodeDaemons: readonly string[] = [mungeUnit, 'slurmd.service', 'chrony.service'];

const title = t('restart services that still run the old version');

/** Skips a unit that is stopped, unless a restarted unit depends on it. */
function tryRestart(units: readonly string[]): Argv {
  // systemctl fails for a unit that is not installed, but not for a pattern that matches nothing.
  return ['systemctl', 'try-restart', ...units.map((unit) => unit.replace('.service', '*.service'))];
}

/** For a host that is out of service. `marker` records on it that this was done. */
export function restartDaemonsStep(config: ClusterConfig, on: HostName, marker: string): HostStep {
  const daemons = controllerNamed(config, on) === undefined ? nodeDaemons : controllerDaemons;
  return {on, title, operation: runOnce(marker, tryRestart(daemons))};
}

/** For a node that runs jobs. slurmctld would notice a broken slurmd only after the run has reported success. */
export function restartNodeDaemonsStep(
  config: ClusterConfig,
  on: HostName,
  {mayBeStopped}: {readonly mayBeStopped: boolean},
): HostStep {
  const responds: Argv = [`${slurmPaths(config).bin}scontrol`, 'show', 'slurmd'];
  const unlessStopped = '[ "$(systemctl is-active slurmd.service)" = inactive ] || "$@"';
  return {
    on,
    title,
    ...runAlways(tryRestart(nodeDaemons)),
    after: [commandSucceeds(mayBeStopped ? script('hpcha-slurmd', unlessStopped, ...responds) : responds)],
  };
}

/** If the new etcd does not start, the upgrade must end before a second member is restarted. */
export function waitForEtcd(config: ClusterConfig, on: HostName): PlanFragment {
  const voter = leaseVoters(config).find(({hostname}) => hostname === on);
  if (!hasSlurmLease(config) || voter === undefined) return noStages;
  const wait = {on, title: t('wait until etcd has rejoined'), operation: waitOnly, after: [etcdIsHealthy(voter)]};
  return stageFragment('upgrade-etcd', wait.title, [wait]);
}
