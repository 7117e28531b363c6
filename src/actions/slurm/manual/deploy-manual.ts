// Deploys Slurm on two controllers without a witness, where only the controller that the state names runs slurmctld.

import {posix} from 'node:path';
import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import type {Check} from '../../../base/core/check.ts';
import type {Step} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {type ManualRole, manualFailover} from '../../../base/core/slurm-manual-failover.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';
import {accountingHosts, controllersWith, hasManualSlurmFailover} from '../../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {exitsZero} from '../../command-operations.ts';
import {writeStep} from '../../file-steps.ts';
import {allHostsSupport} from '../../platform.ts';
import {render} from '../../render.ts';
import {step} from '../../step.ts';
import {scriptsDirectory} from '../../web/paths.ts';
import {commandSucceeds} from '../lease/command.ts';
import {slurmPaths} from '../paths.ts';

export const failureScript = `${scriptsDirectory}/slurmctld-failed`;

function runsSlurmdbd(on: HostName, config: ClusterConfig): boolean {
  return accountingHosts(config).some(({hostname}) => hostname === on);
}

/** What the drop-in of slurmctld.service needs, or null on a cluster of another shape. */
export function manualUnitData(on: HostName, snapshot: Snapshot, config: ClusterConfig): object | null {
  const [first, second] = controllersWith(config, 'slurm');
  if (!hasManualSlurmFailover(config) || first === undefined || second === undefined) return null;
  const other = first.hostname === on ? second : first;
  const {state, bin, sbin, etc} = slurmPaths(config);
  // With -D, a reconfiguration that fails would end slurmctld.
  const foreground = allHostsSupport(snapshot, [on], 'hasSystemdMode') ? '--systemd' : '-D';
  return {
    runtimeDirectory: manualFailover.runtimeDirectory,
    command: [
      ...[manualFailover.program, 'run', state, on, manualFailover.roleFile, first.hostname],
      ...[other.hostname, other.ip_address, `${bin}scontrol`, `${sbin}slurmctld`, foreground],
      ...['-f', `${etc}/slurm.conf`],
    ],
    onFailure: runsSlurmdbd(on, config) ? failureScript : null,
  };
}

/** These must run before the drop-in that refers to the programs is written. */
export function manualFileSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  if (!hasManualSlurmFailover(config)) return [];
  const program = `#!/bin/sh\n# Written by hpcha-tui (phase 4).\n${programText('slurm/if-named.sh')}\n`;
  return [
    writeStep(stage, on, manualFailover.program, [program], ['slurmctld'], '0755'),
    ...(runsSlurmdbd(on, config)
      ? [writeStep(stage, on, failureScript, render('slurm/slurmctld-failed', {}), [], '0755')]
      : []),
  ];
}

export function roleIs(...roles: readonly ManualRole[]): Check {
  return commandSucceeds(['grep', '-qxE', roles.join('|'), manualFailover.roleFile]);
}

/**
 * When a cluster gets or loses the manual failover, the units that were started before that stop, so that the two kinds
 * never run together. slurmctld saves its state when it stops, and running jobs continue.
 */
export function stopOtherKindStep(stage: string, on: HostName, config: ClusterConfig): Step {
  const {roleFile} = manualFailover;
  const isRightKind = hasManualSlurmFailover(config)
    ? '[ -e "$1" ] || ! systemctl is-active --quiet slurmctld.service'
    : '[ ! -e "$1" ]';
  const stop = 'systemctl stop slurmctld.service && rm -rf "$1"';
  return step({
    stage,
    on,
    title: t('stop a slurmctld that was started for another kind of failover'),
    operation: {
      kind: 'exec',
      argv: script('hpcha-slurmctld-kind', stop, posix.dirname(roleFile)),
      unless: exitsZero(script('hpcha-slurmctld-kind', isRightKind, roleFile)),
    },
    timeoutMs: 120_000,
  });
}

/** A controller that has lost its Slurm service may still be named in the state, and would start slurmctld at a boot. */
export function retireControllerSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const retire = 'systemctl disable --now slurmctld.service && rm "$1"';
  return config.nodes.controllers
    .filter(({services}) => !services.slurm)
    .map(({hostname: on}) =>
      step({
        stage,
        on,
        title: t('stop and disable {service}', {service: 'slurmctld'}),
        operation: {
          kind: 'exec',
          argv: script('hpcha-slurmctld-retire', retire, manualFailover.program),
          unless: exitsZero(['test', '!', '-e', manualFailover.program]),
        },
        timeoutMs: 120_000,
      }),
    );
}
