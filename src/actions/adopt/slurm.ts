// The stages that adopt an existing Slurm installation while its jobs keep running.

import {hostsAtOnce} from '../../core/many.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {slurmControl} from '../slurm/control.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {
  hasFile,
  hostsWith,
  type Insertion,
  insertion,
  once,
  program,
  type Takeover,
  unlessWell,
  type Work,
} from './takeover.ts';

/** The folder and the controller on which Slurm's state lies, where that is not the shared place. */
export function strayState(takeover: Takeover): {readonly on: HostName; readonly path: string} | undefined {
  const {snapshot, config} = takeover;
  const [first] = hostsWith(takeover, 'slurm');
  const on = slurmControl(snapshot, config).inControl ?? first ?? '';
  const path = seenValue(readingOf(snapshot, 'slurm', on))?.conf?.stateSaveLocation ?? null;
  return path === null || path === slurmPaths(config).state ? undefined : {on, path};
}

/** A new standby would take the slow heartbeat of an old slurmctld for its death: all stop, the one in control last, before any starts. */
export function slurm(takeover: Takeover): readonly Insertion[] {
  const {config} = takeover;
  const hosts = hostsWith(takeover, 'slurm').toReversed();
  const stray = strayState(takeover);
  const {state} = slurmPaths(config);
  const stop =
    (daemon: string, ...how: string[]) =>
    (on: HostName): Work => ({
      on,
      title: t('stop {unit}', {unit: daemon}),
      operation: once(daemon, ['systemctl', ...how, daemon]),
    });
  const wholeUnits = [...takeover.inventories.keys()].flatMap((on) =>
    ['slurmctld', 'slurmdbd', 'slurmd'].flatMap((daemon): readonly Work[] => {
      const path = `/etc/systemd/system/${daemon}.service`;
      return config.slurm.prefix === undefined && hasFile(takeover, on, path)
        ? [
            {
              on,
              title: t('move {path} aside', {path}),
              operation: unlessWell(program('unit-aside', `${daemon}.service`), ['test', '!', '-f', path]),
            },
          ]
        : [];
    }),
  );
  const accounting = hosts.filter((host) => takeover.inventories.get(host)?.slurm.accountingConf !== '');
  return [
    insertion(
      stray ? 'slurm-ground' : 'slurm-accounting',
      {
        id: 'adopt-slurm-control',
        title: t('Slurm: stop the old slurmctld daemons (jobs keep running)'),
        mode: 'rolling',
      },
      hosts.map(stop('slurmctld', 'stop')),
    ),
    insertion(
      'slurm-ground',
      {id: 'adopt-slurm-state', title: t('Slurm: copy the state to the shared volume'), mode: 'parallel'},
      stray === undefined
        ? []
        : [
            {
              on: stray.on,
              title: t('copy {from} to {to}', {from: stray.path, to: state}),
              operation: once('slurm-state', program('move-state', stray.path, state)),
              before: [check('mounted', {path: config.storage.gluster.mount_point, fstype: 'fuse.glusterfs'})],
            },
          ],
    ),
    insertion(
      'slurm-munge',
      {
        id: 'adopt-slurm-units',
        title: t('Slurm: switch to the packaged systemd units'),
        mode: 'parallel',
        atOnce: hostsAtOnce,
      },
      wholeUnits,
    ),
    insertion(
      'slurm-accounting',
      {id: 'adopt-slurm-accounting', title: t('Slurm: stop the old slurmdbd daemons'), mode: 'parallel'},
      accounting.map(stop('slurmdbd', 'disable', '--now')),
    ),
  ];
}
