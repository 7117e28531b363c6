// Checks Slurm: the services that it depends on, and the nodes of its partitions.

import {sameKey} from '../../base/core/slurm-conf.ts';
import {isUnusableInSlurm} from '../../base/core/unusable-values.ts';
import {t} from '../../base/text/phrases.ts';
import {checkLicenses} from './check-licenses.ts';
import {checkPartitionNodes} from './check-partition-nodes.ts';
import {controllersWith, slurmNodes} from './hosts.ts';
import type {Locations, Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {isOnGluster, slurmStateDirectory} from './storage.ts';

export function checkSlurm(config: ClusterConfig, locations: Locations, report: Report): void {
  const members = controllersWith(config, 'slurm');
  if (members.length === 0) return;
  const needsGluster = isOnGluster(config, slurmStateDirectory(config));
  for (const controller of members.filter(({services}) => needsGluster && !services.glusterfs)) {
    report(
      'error',
      ['nodes', 'controllers'],
      t('{host} has slurm enabled but not glusterfs, which stores the slurmctld state', {host: controller.hostname}),
      t('enable glusterfs on {host}, set slurm: false there, or set storage.slurm_state', {host: controller.hostname}),
    );
  }
  if (config.slurm.accounting && !members.some((controller) => controller.services.mariadb)) {
    report(
      'error',
      ['slurm', 'accounting'],
      t('slurmdbd requires a controller with both slurm and mariadb enabled'),
      t('enable mariadb on one of them, or set accounting: false'),
    );
  }
  if (config.slurm.accounting && isUnusableInSlurm(config.slurm.db_password?.reveal() ?? '')) {
    report(
      'error',
      ['slurm', 'db_password'],
      t('the password contains a space, a quote, # or a backslash, which cannot be used in slurmdbd.conf'),
      t('choose another password; all other characters are allowed'),
    );
  }
  const {slurm, munge} = config.accounts ?? {};
  for (const key of ['uid', 'gid'] as const) {
    if (slurm?.[key] === undefined || slurm[key] !== munge?.[key]) continue;
    const what = t('the slurm and munge accounts have the same {key}, {number}', {key, number: slurm[key]});
    report('error', ['accounts', 'munge', key], what, t('give each account a unique ID'));
  }
  const nodes = slurmNodes(config).map((node) => node.hostname);
  nodes.forEach((name) => {
    if (!/^(default|all)$/i.test(name)) return;
    const path = [...locations.compute(name), 'hostname'];
    report(
      'error',
      path,
      t('{name} is a reserved word in Slurm', {name: `"${name}"`}),
      t('give the node another name'),
    );
  });
  if (nodes.length === 0) {
    report(
      'warning',
      ['nodes', 'compute_nodes'],
      t('slurmctld cannot start without a compute node, so phase 4 will be refused'),
      t('add at least one node under nodes.compute_nodes, or set slurm: false on every controller'),
    );
  }
  config.slurm.partitions.forEach((partition, index) => {
    if (config.slurm.partitions.findIndex(({name}) => name === partition.name) < index) {
      const path = ['slurm', 'partitions', index, 'name'];
      report(
        'error',
        path,
        t('duplicate partition name {name}', {name: `"${partition.name}"`}),
        t('give every partition a unique name'),
      );
    }
  });
  checkPartitionNodes(config, report);
  checkPamAdopt(config, report);
  checkLicenses(config, report);
  if (config.slurm.partitions.filter((partition) => partition.default).length > 1) {
    report(
      'error',
      ['slurm', 'partitions'],
      t('more than one partition is the default'),
      t('set default: true on only one partition'),
    );
  }
}

/** Without the flag, jobs have no step that could adopt a session, and every user would be rejected. X11 implies it. */
function checkPamAdopt({slurm}: ClusterConfig, report: Report): void {
  const [key, flags] = Object.entries(slurm.options ?? {}).find(([name]) => sameKey(name, 'PrologFlags')) ?? [];
  if (slurm.pam_adopt !== true || key === undefined || /\b(contain|x11)\b/i.test(String(flags))) return;
  report(
    'error',
    ['slurm', 'options', key],
    t('slurm.pam_adopt requires the flag Contain'),
    t('add Contain to PrologFlags'),
  );
}
