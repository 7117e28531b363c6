// The files of Slurm on one machine: slurm.conf, units, logs, and what keeps two slurmctld from being in control at once.

import {controllersOf, hasSlurmLease, slurmClusterName} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Step} from '../../core/plan.ts';
import type {Content} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {pingConfPath} from '../../core/slurm-conf.ts';
import {leasePaths} from '../../core/slurm-lease.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {allCan} from '../platform.ts';
import {render, slurmDatabasePassword} from '../render.ts';
import {step, succeeds, writeStep} from '../step.ts';
import {withOptions} from './conf.ts';
import {fenceRules, leaseUnitData} from './lease/deploy-lease.ts';
import {accountingHosts, type SlurmPaths, slurmPaths} from './paths.ts';

// Two controllers cannot have a lease. There, a gate before the first slurmctld and a watch beside each keep one in control.

const scripts = '/usr/local/lib/hpcha';
const watchUnit = 'hpcha-slurmctld-watch.service';
const retryUnit = 'hpcha-slurmctld-retry.service';

/** Without standbys nobody takes over, and neither is needed. */
export function isGuarded(config: ClusterConfig): boolean {
  return controllersOf(config, 'slurm').length > 1 && !hasSlurmLease(config);
}

/**
 * The command that lets slurmctld start there; empty where none is needed. Only the first of SlurmctldHost takes control by being
 * started (docs/services.md#slurm-takeover). A standby that is taking over is deaf for some seconds: a first one that starts then asks it in
 * vain to hand over and takes control beside it (seen in the lab, 22.05.8: docs/decisions/0023).
 */
export function gateCommand(on: HostName, config: ClusterConfig): readonly (string | number)[] {
  const [first, ...others] = controllersOf(config, 'slurm');
  if (first?.hostname !== on || others.length === 0) return [];
  const named = others.map(({ip_address}, index) => `${index + 1}:${ip_address}`);
  const {state} = slurmPaths(config);
  return ['/bin/sh', `${scripts}/slurmctld-gate`, state, config.slurm.controller_timeout, ...named];
}

/** Before the drop-in that calls for them. */
export function guardSteps(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  if (!isGuarded(config)) return [];
  const controllers = controllersOf(config, 'slurm');
  const scontrol = allCan(snapshot, [on], 'portOpenWhileDeaf') ? `${slurmPaths(config).bin}scontrol` : '';
  const askedAlone = allCan(snapshot, [on], 'pingAnswersAtOnce') ? controllers : [];
  const index = controllers.findIndex(({hostname}) => hostname === on);
  const {state} = slurmPaths(config);
  const write = (path: string, template: string, mode: string, marks: readonly string[], data: object): Step =>
    step({
      stage,
      on,
      title: t('write {path}', {path}),
      operation: {
        ...{kind: 'file', path, content: render(template, data), mode},
        ...{owner: 'root', group: 'root', marks},
      },
    });
  // The gate is read anew at each start; the watch is restarted together with slurmctld.
  return [
    ...askedAlone.map(({hostname: name, ip_address: address}) =>
      write(pingConfPath(address), 'slurm/ping.conf', '0644', [], {
        name,
        address,
        clusterName: slurmClusterName(config),
      }),
    ),
    ...(gateCommand(on, config).length === 0
      ? []
      : [write(`${scripts}/slurmctld-gate`, 'slurm/slurmctld-gate', '0755', [], {scontrol, conf: pingConfPath('$1')})]),
    write(`${scripts}/slurmctld-watch`, 'slurm/slurmctld-watch', '0755', ['slurmctld'], {
      scontrol,
      conf: pingConfPath(controllers[index]?.ip_address ?? ''),
      timeout: config.slurm.controller_timeout,
      others: controllers.toSpliced(index, 1).map(({ip_address}) => ip_address),
    }),
    write(`/etc/systemd/system/${watchUnit}`, 'slurm/slurmctld-watch.service', '0644', ['slurmctld'], {state, index}),
  ];
}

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

/** After the move to the lease. They stopped together with the slurmctld that they guarded. */
export function removeGuardsStep(stage: string, on: HostName): Step {
  const files = [
    ...[watchUnit, retryUnit].map((unit) => `/etc/systemd/system/${unit}`),
    ...['slurmctld-gate', 'slurmctld-watch'].map((name) => `${scripts}/${name}`),
  ];
  return step({
    stage,
    on,
    title: t('delete the scripts that guarded the backup controllers'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', 'rm -f "$@" && systemctl daemon-reload', 'hpcha-guards', ...files],
      unless: succeeds(['sh', '-c', '[ -z "$(ls -d "$@" 2>/dev/null)" ]', 'hpcha-guards', ...files]),
    },
  });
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
