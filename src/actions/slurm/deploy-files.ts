// Steps that write Slurm's files on one host: slurm.conf, slurmdbd.conf, directories and systemd units.

import {hasSlurmLease} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Step} from '../../core/plan.ts';
import type {Content} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {leasePaths} from '../../core/slurm-lease.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {allCan} from '../platform.ts';
import {render, slurmDatabasePassword} from '../render.ts';
import {step, writeStep} from '../step.ts';
import {withOptions} from './conf.ts';
import {gateCommand, guardSteps, isGuarded, retryUnit} from './deploy-guards.ts';
import {fenceRules, leaseUnitData} from './lease/deploy-lease.ts';
import {accountingHosts, type SlurmPaths, slurmPaths} from './paths.ts';

export type Daemon = 'slurmctld' | 'slurmdbd' | 'slurmd';

/** Logs and, for an installation of the site's own, the directories that packages bring otherwise. */
export function groundSteps(stage: string, on: HostName, config: ClusterConfig, compute: boolean): readonly Step[] {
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
    ...(paths.prefix !== null && compute ? [directory('/var/lib/slurm', 'slurm'), directory(paths.spool, 'root')] : []),
  ];
}

/** slurm.conf and, where jobs are confined by control groups, cgroup.conf; both restart the daemons that read them. */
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

/** slurmdbd.conf: readable by its own account alone, or slurmdbd refuses to start. */
export function accountingFile(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): Step {
  const paths = slurmPaths(config);
  const content = render('slurm/slurmdbd.conf', {
    hosts: accountingHosts(config).map(({hostname}) => hostname),
    run: paths.prefix === null && allCan(snapshot, [on], 'unitsRunAsSlurm') ? '/run/slurmdbd' : '/run',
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
 * Other tools mask slurmd on controllers and slurmctld on compute nodes for good: on a machine that is both, both have to start. A mask
 * until the next boot is a takeover's or a maintenance's, and stays.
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

/** The daemon's drop-in and, for an installation of the site's own, its unit. */
export function unitSteps(
  stage: string,
  on: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
  daemon: Daemon,
): readonly Step[] {
  const paths = slurmPaths(config);
  const system = '/etc/systemd/system';
  const own = paths.prefix === null ? [] : ownUnitSteps(stage, on, paths, daemon);
  const path = `${system}/${daemon}.service.d/hpcha.conf`;
  const dropIn = writeStep(stage, on, path, dropInText(on, config, daemon), [daemon]);
  if (daemon === 'slurmd' && hasSlurmLease(config))
    return [...own, writeStep(stage, on, leasePaths.fenceRules, fenceRules(config), [daemon]), dropIn];
  if (daemon !== 'slurmctld' || hasSlurmLease(config)) return [...own, dropIn];
  const retry = writeStep(stage, on, `${system}/${retryUnit}`, render('slurm/slurmctld-retry.service', {}), []);
  return [...own, retry, ...guardSteps(stage, on, snapshot, config), dropIn];
}

/**
 * Where packages of the site's own belong, because a mask until the next boot lies in /run: that hides whatever is under a lib
 * directory, and nothing under /etc (systemd.unit(5), the unit load path). Without the mask no takeover would last.
 */
function ownUnitSteps(stage: string, on: HostName, paths: SlurmPaths, daemon: Daemon): readonly Step[] {
  const name = `${daemon}.service`;
  const hiding = `/etc/systemd/system/${name}`;
  const aside = 'mv -f "$1" "$1.replaced" && systemctl daemon-reload';
  return [
    writeStep(stage, on, `/usr/local/lib/systemd/system/${name}`, prefixUnit(paths, daemon), [daemon]),
    step({
      stage,
      on,
      title: t('rename {path} to *.replaced', {path: hiding}),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', aside, 'hpcha-unit-aside', hiding],
        // A mask of the administrator is no regular file, and stays.
        unless: {argv: ['test', '-f', hiding], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  ];
}

function dropInText(on: HostName, config: ClusterConfig, daemon: Daemon): Content {
  if (daemon === 'slurmctld' && hasSlurmLease(config)) return render('slurm/supervisor-unit.conf', leaseUnitData);
  if (daemon === 'slurmctld') {
    return render('slurm/slurmctld-unit.conf', {
      mountPoint: config.storage.gluster.mount_point,
      watched: isGuarded(config),
      gate: gateCommand(on, config),
    });
  }
  return render('slurm/daemon-unit.conf', {
    after: daemon === 'slurmdbd' ? ' mariadb.service' : ' remote-fs.target',
    waitsForDatabase: daemon === 'slurmdbd',
    fenceRules: daemon === 'slurmd' && hasSlurmLease(config) ? leasePaths.fenceRules : '',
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
