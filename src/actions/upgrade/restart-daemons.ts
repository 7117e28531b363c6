// Restarts the daemons that keep running during an upgrade. Packages are installed with restarts forbidden, so these
// would otherwise run their old version until the next boot.

import {hasSlurmLease, leaseVoters} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {HostName} from '../../core/service.ts';
import {leaseUnits} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import {waitOnly} from '../command-operations.ts';
import type {HostStep} from '../plan-fragment.ts';
import {runOnce} from '../progress-markers.ts';
import {etcdIsHealthy} from '../slurm/lease/command.ts';
import {grafana, prometheus, proxyUnit} from '../web/paths.ts';

/** Those that neither `maintenance on` nor `stop` is sure to end. */
export const controllerDaemons: readonly string[] = [
  ...['keepalived.service', 'munge.service', 'chrony.service', 'garb.service'],
  ...[proxyUnit, leaseUnits.etcd, prometheus.unit, grafana.unit],
];

/** The Gluster client is not among them, because running jobs would lose their open files. */
export const nodeDaemons: readonly string[] = ['munge.service', 'slurmd.service', 'chrony.service'];

/** Units that are stopped stay stopped. `marker` records on the host that this was done. */
export function restartDaemonsStep(on: HostName, marker: string, units: readonly string[]): HostStep {
  // systemctl fails for a unit that is not installed, but not for a pattern that matches nothing.
  const patterns = units.map((unit) => unit.replace('.service', '*.service'));
  return {
    on,
    title: t('restart services that still run the old version'),
    operation: runOnce(marker, ['systemctl', 'try-restart', ...patterns]),
  };
}

/** If the new etcd does not start, the upgrade must end before a second member is restarted. */
export function waitForEtcdSteps(config: ClusterConfig, on: HostName): readonly HostStep[] {
  const voter = leaseVoters(config).find(({hostname}) => hostname === on);
  if (!hasSlurmLease(config) || voter === undefined) return [];
  return [{on, title: t('wait until etcd has rejoined'), operation: waitOnly, after: [etcdIsHealthy(voter)]}];
}
