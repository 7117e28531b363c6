// Steps that package upgrades and release upgrades share.

import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {planEverything} from '../archive/backup.ts';
import {act, shellProgram} from '../command-operations.ts';
import {inOrder, type Part} from '../compose.ts';
import {copyTimeoutMs} from '../mariadb/backup.ts';
import type {StepSpec} from '../step.ts';
import {timeouts} from '../timeouts.ts';

type Spec = Omit<StepSpec, 'stage'>;

/** Fails, with nothing changed, where the sources have a Slurm that is not among `slurm`; empty: any. */
export function fetchStep(on: HostName, from: string, to: string, slurm: readonly string[]): Spec {
  return {
    on,
    title: t('download the packages'),
    operation: act(shellProgram('upgrade/sources', 'fetch', from, to, ...slurm)),
    timeoutMs: timeouts.packages,
  };
}

export function upgradeStep(on: HostName): Spec {
  return {
    on,
    title: t('upgrade the packages'),
    operation: {kind: 'package', names: [], upgrade: true},
    timeoutMs: copyTimeoutMs,
  };
}

export function copiesFirst(context: ActionContext<object>): Part {
  const copies = planEverything({...context, input: {}});
  return copies.kind === 'plan' ? copies.plan : inOrder();
}
