// Steps that write Slurm's files on one host: slurm.conf, slurmdbd.conf, directories and systemd units.

import type {Step} from '../../base/core/plan.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {isOnGluster, mountPointOf} from '../../engine/config/storage.ts';
import {writeStep} from '../file-steps.ts';
import {allHostsSupport} from '../platform.ts';
import {render} from '../render.ts';
import {slurmDatabasePassword} from '../secret-refs.ts';
import {step} from '../step.ts';
import {withOptions} from './conf.ts';
import {fence, fenceSteps} from './lease/deploy-fence.ts';
import {leaseUnitData} from './lease/deploy-lease.ts';
import {manualFileSteps, manualUnitData} from './manual/deploy-manual.ts';
import {retryUnit, type SlurmPaths, slurmPaths} from './paths.ts';

export type Daemon = 'slurmctld' | 'slurmdbd' | 'slurmd';

/** Creates the log directory. It also creates those that only the distribution's packages would provide. */
export function directorySteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  isComputeNode: boolean,
): readonly Step[] {
  const paths = slurmPaths(config);
  const directory = (path: string, owner: string): Step =>
    step({
      stage,
      on,
      title: t('create the directory {path}', {path}),
      operation: {kind: 'directory', path, mode: '0755', owner, group: owner},
    });
  return [
    directory(paths.logs, 'slurm'),
    ...(paths.prefix === null ? [] : [directory(paths.etc, 'root')]),
    ...((paths.prefix !== null || config.packages?.local !== undefined) && isComputeNode
      ? [directory('/var/lib/slurm', 'slurm'), directory(paths.spool, 'root')]
      : []),
  ];
}

/** Writes slurm.conf, and cgroup.conf if jobs run in cgroups. A change to either restarts the daemons that read it. */
export function configurationSteps(
  stage: string,
  on: HostName,
  paths: SlurmPaths,
  texts: {readonly slurm: Content; readonly cgroup: Content | undefined},
  daemons: readonly Daemon[],
): readonly Step[] {
  const write = (name: string, content: Content) => writeStep(stage, on, `${paths.etc}/${name}`, content, daemons);
  return [write('slurm.conf', texts.slurm), ...(texts.cgroup ? [write('cgroup.conf', texts.cgroup)] : [])];
}

/** slurmdbd refuses to start unless slurmdbd.conf is readable only by its own account. */
export function slurmdbdConfStep(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): Step {
  const paths = slurmPaths(config);
  const content = render('slurm/slurmdbd.conf', {
    hosts: accountingHosts(config).map(({hostname}) => hostname),
    run: paths.prefix === null && allHostsSupport(snapshot, [on], 'unitsRunAsSlurm') ? '/run/slurmdbd' : '/run',
    logs: paths.logs,
    password: slurmDatabasePassword(config),
    options: withOptions('', '\n', config.slurm.accounting_options),
  });
  const path = `${paths.etc}/slurmdbd.conf`;
  return step({
    stage,
    on,
    title: t('write {path}', {path}),
    operation: {kind: 'file', path, content, mode: '0600', owner: 'slurm', group: 'slurm', marks: ['slurmdbd']},
  });
}

/**
 * Other tools permanently mask slurmd on controllers and slurmctld on compute nodes, but a host with both roles needs
 * both. A runtime mask belongs to a switchover or to maintenance, and is kept.
 */
export function unmaskSteps(stage: string, on: HostName): readonly Step[] {
  return (['slurmctld', 'slurmd'] as const).map((daemon) =>
    step({
      stage,
      on,
      title: t('remove the permanent mask of {daemon}', {daemon}),
      operation: {
        kind: 'exec',
        argv: ['systemctl', 'unmask', `${daemon}.service`],
        unless: {
          argv: [
            'sh',
            '-c',
            '[ "$(readlink "$1")" != /dev/null ]',
            'hpcha-mask',
            `/etc/systemd/system/${daemon}.service`,
          ],
          expect: {kind: 'exit', codes: [0]},
        },
      },
    }),
  );
}

/** Writes the daemon's drop-in and, with slurm.prefix, its unit. */
export function unitSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
  daemon: Daemon,
): readonly Step[] {
  const paths = slurmPaths(config);
  const system = '/etc/systemd/system';
  const prefixSteps = paths.prefix === null ? [] : prefixUnitSteps(stage, on, paths, daemon);
  const path = `${system}/${daemon}.service.d/hpcha.conf`;
  const dropIn = writeStep(stage, on, path, dropInText(on, snapshot, config, daemon), [daemon]);
  if (daemon === 'slurmd' && hasSlurmLease(config)) return [...prefixSteps, ...fenceSteps(stage, on, config), dropIn];
  if (daemon !== 'slurmctld' || hasSlurmLease(config)) return [...prefixSteps, dropIn];
  const retry = writeStep(stage, on, `${system}/${retryUnit}`, render('slurm/slurmctld-retry.service', {}), []);
  return [...prefixSteps, retry, ...manualFileSteps(stage, on, config), dropIn];
}

export function reopenLogsStep(stage: string, on: HostName): Step {
  const path = '/etc/systemd/system/logrotate.service.d/hpcha-slurm.conf';
  return writeStep(stage, on, path, render('slurm/logrotate-unit.conf', {}), []);
}

/**
 * The unit goes under /usr/local/lib, and a unit in /etc is renamed. A runtime mask is in /run, which overrides units
 * under a lib directory but not those in /etc (systemd.unit(5), unit load path). A switchover lasts only if the mask
 * works.
 */
function prefixUnitSteps(stage: string, on: HostName, paths: SlurmPaths, daemon: Daemon): readonly Step[] {
  const name = `${daemon}.service`;
  const etcUnit = `/etc/systemd/system/${name}`;
  const renameScript = 'mv -f "$1" "$1.replaced" && systemctl daemon-reload';
  return [
    writeStep(stage, on, `/usr/local/lib/systemd/system/${name}`, prefixUnit(paths, daemon), [daemon]),
    step({
      stage,
      on,
      title: t('rename {path} to *.replaced', {path: etcUnit}),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', renameScript, 'hpcha-unit-aside', etcUnit],
        // An administrator's mask is a symbolic link, not a regular file, so it is kept.
        unless: {argv: ['test', '-f', etcUnit], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  ];
}

function dropInText(on: HostName, snapshot: Snapshot, config: ClusterConfig, daemon: Daemon): Content {
  if (daemon === 'slurmctld' && hasSlurmLease(config)) return render('slurm/supervisor-unit.conf', leaseUnitData);
  if (daemon === 'slurmctld') {
    return render('slurm/slurmctld-unit.conf', {
      mountPoint: mountPointOf(config, slurmPaths(config).state) ?? null,
      types: isOnGluster(config, slurmPaths(config).state) ? 'fuse.glusterfs' : 'noautofs',
      manual: manualUnitData(on, snapshot, config),
    });
  }
  return render('slurm/daemon-unit.conf', {
    after: daemon === 'slurmdbd' ? ' mariadb.service' : ' remote-fs.target',
    waitsForDatabase: daemon === 'slurmdbd',
    fence: daemon === 'slurmd' && hasSlurmLease(config) ? fence : null,
  });
}

function prefixUnit(paths: SlurmPaths, daemon: Daemon): Content {
  const file = daemon === 'slurmdbd' ? 'slurmdbd.conf' : 'slurm.conf';
  const named = daemon === 'slurmdbd' ? [] : ['-f', `${paths.etc}/slurm.conf`];
  return render('slurm/prefix.service', {
    prefix: paths.prefix ?? '',
    daemon,
    condition: `${paths.etc}/${file}`,
    command: [`${paths.sbin}${daemon}`, '-D', ...named],
  });
}
