// The stages that adopt an existing Slurm installation while its jobs keep running.

import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {slurmControl} from '../slurm/control.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {mountChecks} from '../storage/mount-checks.ts';
import {
  type Adoption,
  type AdoptionStep,
  adoptOnce,
  adoptProgram,
  hostHasFile,
  hostsWith,
  runUnless,
} from './adoption.ts';

/** Where Slurm keeps its state, if that is not the directory on the shared volume. */
export function misplacedSlurmState(adoption: Adoption): {readonly on: HostName; readonly path: string} | undefined {
  const {snapshot, config} = adoption;
  const [first] = hostsWith(adoption, 'slurm');
  const on = slurmControl(snapshot, config).inControl ?? first ?? '';
  const path = readingValue(readingOf(snapshot, 'slurm', on))?.conf?.stateSaveLocation ?? null;
  return path === null || path === slurmPaths(config).state ? undefined : {on, path};
}

/**
 * A new standby would mistake the slower heartbeat of an old slurmctld for a failure. So all old daemons stop, in
 * reverse order of priority, before any new one starts.
 */
export function stopOldSlurmctld(adoption: Adoption): PlanFragment {
  return stageFragment(
    'adopt-slurm-control',
    t('Slurm: stop the old slurmctld daemons (jobs keep running)'),
    hostsWith(adoption, 'slurm')
      .toReversed()
      .map((on) => stopDaemon(on, 'slurmctld', ['stop'])),
    {mode: 'rolling'},
  );
}

export function copySlurmState(adoption: Adoption): PlanFragment {
  const {config} = adoption;
  const source = misplacedSlurmState(adoption);
  if (source === undefined) return noStages;
  const {state} = slurmPaths(config);
  return stageFragment('adopt-slurm-state', t('Slurm: copy the state to the shared volume'), [
    {
      on: source.on,
      title: t('copy {from} to {to}', {from: source.path, to: state}),
      operation: adoptOnce('slurm-state', adoptProgram('move-state', source.path, state)),
      before: mountChecks(config, state),
    },
  ]);
}

/** Moves aside unit files in /etc that override the packaged ones. An installation under slurm.prefix keeps them. */
export function usePackagedSlurmUnits(adoption: Adoption): PlanFragment {
  if (hostsWith(adoption, 'slurm').length === 0 || adoption.config.slurm.prefix !== undefined) return noStages;
  const steps = [...adoption.inventories.keys()].flatMap((on) =>
    ['slurmctld', 'slurmdbd', 'slurmd'].flatMap((daemon): readonly AdoptionStep[] => {
      const path = `/etc/systemd/system/${daemon}.service`;
      if (!hostHasFile(adoption, on, path)) return [];
      const operation = runUnless(adoptProgram('unit-aside', `${daemon}.service`), ['test', '!', '-f', path]);
      return [{on, title: t('move {path} aside', {path}), operation}];
    }),
  );
  return stageFragment('adopt-slurm-units', t('Slurm: switch to the packaged systemd units'), steps);
}

export function stopOldSlurmdbd(adoption: Adoption): PlanFragment {
  return stageFragment(
    'adopt-slurm-accounting',
    t('Slurm: stop the old slurmdbd daemons'),
    hostsWith(adoption, 'slurm')
      .toReversed()
      .filter((host) => adoption.inventories.get(host)?.slurm.accountingConf !== '')
      .map((on) => stopDaemon(on, 'slurmdbd', ['disable', '--now'])),
  );
}

function stopDaemon(on: HostName, daemon: string, systemctlArgs: readonly string[]): AdoptionStep {
  return {
    on,
    title: t('stop {unit}', {unit: daemon}),
    operation: adoptOnce(daemon, ['systemctl', ...systemctlArgs, daemon]),
  };
}
