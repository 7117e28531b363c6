// The stages that adopt an existing Slurm installation while its jobs keep running.

import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {noStages, type Part, part} from '../compose.ts';
import {slurmControl} from '../slurm/control.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {hasFile, hostsWith, once, program, type Takeover, unlessWell, type Work} from './takeover.ts';

/** Where Slurm keeps its state, if that is not the directory on the shared volume. */
export function misplacedSlurmState(takeover: Takeover): {readonly on: HostName; readonly path: string} | undefined {
  const {snapshot, config} = takeover;
  const [first] = hostsWith(takeover, 'slurm');
  const on = slurmControl(snapshot, config).inControl ?? first ?? '';
  const path = seenValue(readingOf(snapshot, 'slurm', on))?.conf?.stateSaveLocation ?? null;
  return path === null || path === slurmPaths(config).state ? undefined : {on, path};
}

/**
 * A new standby would mistake the slower heartbeat of an old slurmctld for a failure. So all old daemons stop, in
 * reverse order of priority, before any new one starts.
 */
export function stopOldSlurmctld(takeover: Takeover): Part {
  return part(
    'adopt-slurm-control',
    t('Slurm: stop the old slurmctld daemons (jobs keep running)'),
    hostsWith(takeover, 'slurm')
      .toReversed()
      .map((on) => stopDaemon(on, 'slurmctld', ['stop'])),
    {mode: 'rolling'},
  );
}

export function copySlurmState(takeover: Takeover): Part {
  const {config} = takeover;
  const source = misplacedSlurmState(takeover);
  if (source === undefined) return noStages;
  const {state} = slurmPaths(config);
  return part('adopt-slurm-state', t('Slurm: copy the state to the shared volume'), [
    {
      on: source.on,
      title: t('copy {from} to {to}', {from: source.path, to: state}),
      operation: once('slurm-state', program('move-state', source.path, state)),
      before: [check('mounted', {path: config.storage.gluster.mount_point, fstype: 'fuse.glusterfs'})],
    },
  ]);
}

/** Moves aside unit files in /etc that override the packaged ones. An installation under slurm.prefix keeps them. */
export function usePackagedSlurmUnits(takeover: Takeover): Part {
  if (hostsWith(takeover, 'slurm').length === 0 || takeover.config.slurm.prefix !== undefined) return noStages;
  const steps = [...takeover.inventories.keys()].flatMap((on) =>
    ['slurmctld', 'slurmdbd', 'slurmd'].flatMap((daemon): readonly Work[] => {
      const path = `/etc/systemd/system/${daemon}.service`;
      if (!hasFile(takeover, on, path)) return [];
      const operation = unlessWell(program('unit-aside', `${daemon}.service`), ['test', '!', '-f', path]);
      return [{on, title: t('move {path} aside', {path}), operation}];
    }),
  );
  return part('adopt-slurm-units', t('Slurm: switch to the packaged systemd units'), steps);
}

export function stopOldSlurmdbd(takeover: Takeover): Part {
  return part(
    'adopt-slurm-accounting',
    t('Slurm: stop the old slurmdbd daemons'),
    hostsWith(takeover, 'slurm')
      .toReversed()
      .filter((host) => takeover.inventories.get(host)?.slurm.accountingConf !== '')
      .map((on) => stopDaemon(on, 'slurmdbd', ['disable', '--now'])),
  );
}

function stopDaemon(on: HostName, daemon: string, systemctlArgs: readonly string[]): Work {
  return {
    on,
    title: t('stop {unit}', {unit: daemon}),
    operation: once(daemon, ['systemctl', ...systemctlArgs, daemon]),
  };
}
