// Guards for a cluster with two controllers, which is too small for the lease. A gate delays the start of the primary
// slurmctld, and a watchdog runs beside each slurmctld, so that only one is active.

import {accountingHosts, controllersWith, hasSlurmLease, slurmClusterName} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {pingConfPath} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {exitsZero} from '../command-operations.ts';
import {allHostsSupport} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {slurmPaths} from './paths.ts';

const scripts = '/usr/local/lib/hpcha';
const watchUnit = 'hpcha-slurmctld-watch.service';
export const retryUnit = 'hpcha-slurmctld-retry.service';

/** A single controller has no failover and needs no guards. Neither does a cluster with the lease. */
export function isGuarded(config: ClusterConfig): boolean {
  return controllersWith(config, 'slurm').length > 1 && !hasSlurmLease(config);
}

/**
 * The command that must succeed before slurmctld starts on this host, or empty if none is needed. Only the first
 * SlurmctldHost becomes active just by starting (docs/development/services.md#slurm-takeover). A standby that is taking
 * over is unresponsive for a few seconds. If the primary starts then, its request to step down is lost and both become
 * active (observed in the lab with 22.05.8; docs/decisions/0023).
 */
export function gateCommand(on: HostName, config: ClusterConfig): readonly (string | number)[] {
  const [first, ...others] = controllersWith(config, 'slurm');
  if (first?.hostname !== on || others.length === 0) return [];
  const named = others.map(({ip_address}, index) => `${index + 1}:${ip_address}`);
  const {state} = slurmPaths(config);
  return ['/bin/sh', `${scripts}/slurmctld-gate`, state, config.slurm.controller_timeout, ...named];
}

/** The script that runs after slurmctld has stopped on this host, or null if none is needed. */
export function failureScript(on: HostName, config: ClusterConfig): string | null {
  const hasSlurmdbd = accountingHosts(config).some(({hostname}) => hostname === on);
  return isGuarded(config) && hasSlurmdbd ? `${scripts}/slurmctld-failed` : null;
}

/** These must run before the drop-in that refers to the guards is written. */
export function guardSteps(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  if (!isGuarded(config)) return [];
  const controllers = controllersWith(config, 'slurm');
  const scontrol = allHostsSupport(snapshot, [on], 'portOpenWhileDeaf') ? `${slurmPaths(config).bin}scontrol` : '';
  const pingedIndividually = allHostsSupport(snapshot, [on], 'pingAnswersAtOnce') ? controllers : [];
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
  const onFailure = failureScript(on, config);
  // The gate is read at each start. The watchdog restarts together with slurmctld.
  return [
    ...pingedIndividually.map(({hostname: name, ip_address: address}) =>
      write(pingConfPath(address), 'slurm/ping.conf', '0644', [], {
        name,
        address,
        clusterName: slurmClusterName(config),
      }),
    ),
    ...(gateCommand(on, config).length === 0
      ? []
      : [write(`${scripts}/slurmctld-gate`, 'slurm/slurmctld-gate', '0755', [], {scontrol, conf: pingConfPath('$1')})]),
    ...(onFailure === null ? [] : [write(onFailure, 'slurm/slurmctld-failed', '0755', [], {})]),
    write(`${scripts}/slurmctld-watch`, 'slurm/slurmctld-watch', '0755', ['slurmctld'], {
      scontrol,
      conf: pingConfPath(controllers[index]?.ip_address ?? ''),
      timeout: config.slurm.controller_timeout,
      others: controllers.toSpliced(index, 1).map(({ip_address}) => ip_address),
    }),
    write(`/etc/systemd/system/${watchUnit}`, 'slurm/slurmctld-watch.service', '0644', ['slurmctld'], {state, index}),
  ];
}

/** Runs after the migration to the lease. The guards have already stopped with the slurmctld that they guarded. */
export function removeGuardsStep(stage: string, on: HostName): Step {
  const files = [
    ...[watchUnit, retryUnit].map((unit) => `/etc/systemd/system/${unit}`),
    ...['slurmctld-gate', 'slurmctld-watch', 'slurmctld-failed'].map((name) => `${scripts}/${name}`),
  ];
  return step({
    stage,
    on,
    title: t('delete the scripts that guarded the backup controllers'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', 'rm -f "$@" && systemctl daemon-reload', 'hpcha-guards', ...files],
      unless: exitsZero(['sh', '-c', '[ -z "$(ls -d "$@" 2>/dev/null)" ]', 'hpcha-guards', ...files]),
    },
  });
}
