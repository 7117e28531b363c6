// Moves Slurm's state and etcd's data onto file systems of their own, whose space no user can take.

import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import type {HostName} from '../../../base/core/service.ts';
import {diskUnit, leasePaths, leaseUnits} from '../../../base/core/slurm-lease.ts';
import {t} from '../../../base/text/phrases.ts';
import {exitsZero, idempotentProgram} from '../../command-operations.ts';
import type {RootFile} from '../../file-steps.ts';
import {type HostStep, type PlanFragment, stageFragment} from '../../plan-fragment.ts';
import {render} from '../../render.ts';
import {check} from '../../step.ts';
import {systemdDirectory} from '../../web/paths.ts';
import {stateCopyTimeoutMs} from './command.ts';

export function diskFiles(): readonly RootFile[] {
  const program = `#!/bin/sh\n# Written by hpcha-tui (phase 4).\n${programText('slurm/own-disk.sh')}\n`;
  const unit = render('slurm/disks.service', {paths: leasePaths});
  return [
    {path: leasePaths.diskProgram, content: [program], mode: '0755', marks: []},
    {path: `${systemdDirectory}/${diskUnit}`, content: unit, mode: '0644', marks: []},
  ];
}

function diskStep(on: HostName, path: string, ...units: readonly string[]) {
  return {
    on,
    title: t('give {path} a file system of its own', {path}),
    operation: idempotentProgram('slurm/own-disk', 'create', path, ...units),
    timeoutMs: stateCopyTimeoutMs,
  } satisfies HostStep;
}

/** For voters that have no data on the outer file system. It comes before etcd is started for the first time. */
export function newDisks(voters: readonly HostName[]): PlanFragment {
  const hasOuterDataOr = '[ -e "$1" ] && [ ! -e "$1.img" ] || { shift; "$@"; }';
  const steps = voters.flatMap((on) =>
    [leasePaths.etcdData, leasePaths.data].map((path) => {
      const {operation, ...rest} = diskStep(on, path);
      const isUsedOrDone = script('hpcha-disk', hasOuterDataOr, path, ...operation.unless.argv);
      return {...rest, operation: {...operation, unless: exitsZero(isUsedOrDone)}};
    }),
  );
  return stageFragment('slurm-lease-new-disks', t('Slurm: file systems for the state and for etcd'), steps);
}

/**
 * For voters whose data is still on the outer file system. Their services stop during the copy, so each must vote again
 * before the next one starts. An active slurmctld saves its state and moves to a standby.
 */
export function movedDisks(voters: readonly HostName[]): PlanFragment {
  const steps = voters.flatMap((on) =>
    [
      diskStep(on, leasePaths.etcdData, leaseUnits.etcd),
      diskStep(on, leasePaths.data, 'slurmctld.service', leaseUnits.store),
    ].map((each) => ({...each, after: [check('slurm-store-ready')]})),
  );
  return stageFragment('slurm-lease-disks', t('Slurm: file systems for the state and for etcd'), steps, {
    mode: 'rolling',
  });
}
