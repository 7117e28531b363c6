// Keeps unattended-upgrades and needrestart from restarting the cluster's services outside a plan.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';

/** munge and nginx are not listed: they restart in a moment without a failover, and their security fixes are urgent. */
const services = ['mariadb', 'galera', 'redis', 'valkey', 'slurm', 'gluster', 'keepalived', 'etcd'];
/** These libraries must have exactly the version of their daemon. */
const libraries = ['libslurm', 'libgluster', 'libgf'];

/** The files are written even if neither program is installed, because either may be installed later. */
export function automaticUpdateSteps(stage: string, on: HostName): readonly Step[] {
  const packages = render('prepare/unattended-upgrades.conf', {packagePrefixes: [...services, ...libraries]});
  const units = render('prepare/needrestart.conf', {unitPrefixes: [...services, 'garb', 'hpcha-']});
  return [
    writeStep(stage, on, '/etc/apt/apt.conf.d/60hpcha-unattended-upgrades', packages),
    writeStep(stage, on, '/etc/needrestart/conf.d/hpcha.conf', units),
  ];
}
