// Steps that mount the site's file systems on one host, keep them mounted, and make slurmd wait for them.

import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {siteMountsOn} from '../../engine/config/storage.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {type HostStep, unassignedStage} from '../plan-fragment.ts';
import {render} from '../render.ts';
import {check} from '../step.ts';
import {runRemountService} from './remount-service.ts';

const remountScript = '/usr/local/lib/hpcha/keep-mounted';
const remountName = 'hpcha-keep-mounted';
const gateScript = '/usr/local/lib/hpcha/wait-for-site-mounts';
const gateDropIn = '/etc/systemd/system/slurmd.service.d/hpcha-site-mounts.conf';

const clientPackages: Readonly<Record<string, readonly string[]>> = {
  nfs: ['nfs-common'],
  nfs4: ['nfs-common'],
  ceph: ['ceph-common'],
};

export function siteMountSteps(on: HostName, config: ClusterConfig): readonly HostStep[] {
  const mounts = siteMountsOn(config, on);
  const ours = mounts.filter(({source}) => source !== undefined);
  const packages = mounts.flatMap(
    ({packages: listed, source, type = ''}) => listed ?? (source === undefined ? [] : (clientPackages[type] ?? [])),
  );
  return [
    ...(packages.length === 0 ? [] : [packageStep(unassignedStage, on, packages)]),
    ...mounts.flatMap((mount) => mountSteps(on, mount)),
    ...(ours.length === 0 ? [] : remountSteps(on, ours)),
  ];
}

function mountSteps(on: HostName, mount: SiteMount): readonly HostStep[] {
  const {path, source, type: fstype} = mount;
  if (source === undefined || fstype === undefined) return [];
  return [
    {
      on,
      title: t('create the mount point (immutable while unmounted)'),
      operation: idempotentProgram('storage/mount-point', 'create', path),
    },
    {
      on,
      title: t('mount {source} on {path}', {source, path}),
      operation: {kind: 'mount', path, source, fstype, options: fstabOptions(mount), servers: [], ownsOptions: true},
      after: [check('mounted', {path})],
    },
  ];
}

/** With `nofail`, a host boots and accepts logins while the file server is down. slurmd has its own wait. */
function fstabOptions({options = 'defaults', read_only}: SiteMount): string {
  const given = options.split(',');
  const timeout = given.some((each) => each.startsWith('x-systemd.mount-timeout='))
    ? []
    : ['x-systemd.mount-timeout=90'];
  return [...new Set([...given, ...(read_only ? ['ro'] : []), '_netdev', 'nofail', ...timeout])].join(',');
}

/** After a power failure, a host may boot before the file server, and systemd tries a mount only once. */
function remountSteps(on: HostName, mounts: readonly SiteMount[]): readonly HostStep[] {
  const script = render('storage/keep-mounted.sh', {paths: mounts.map(({path}) => path)});
  const unit = render('storage/keep-mounted.service', {script: remountScript});
  return [
    writeStep(unassignedStage, on, remountScript, script, [remountName], '0755'),
    writeStep(unassignedStage, on, `/etc/systemd/system/${remountName}.service`, unit, [remountName]),
    ...runRemountService(unassignedStage, on, remountName),
  ];
}

/** Nothing is restarted: the drop-in matters only at the next start of slurmd, which need not be installed yet. */
export function slurmdGateSteps(on: HostName, config: ClusterConfig): readonly HostStep[] {
  const paths = siteMountsOn(config, on)
    .filter(({hosts}) => hosts !== 'controllers')
    .map(({path}) => path);
  return [
    writeStep(unassignedStage, on, gateScript, render('storage/wait-for-mounts.sh', {paths}), [], '0755'),
    writeStep(unassignedStage, on, gateDropIn, render('glusterfs/slurmd-mounts.conf', {script: gateScript})),
  ];
}
