// Makes every stop of a server by the automatic recovery leave its mark in the same command. A server that was started
// or rebooted after an earlier mark would otherwise count as stopped on purpose, which only an operator can undo.

import {heldFile} from '../../base/core/galera-recovery.ts';
import type {ExecOperation, Operation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import {neverSkip, shellProgram} from '../command-operations.ts';
import {withdrawStage} from './component-steps.ts';
import {isStoppedAlready, mariadbUnit} from './server.ts';
import {idleStage} from './stop-idle-steps.ts';

export function withHeldStop(step: Step): Step {
  const stop = stopCommand(step.operation, step.stage);
  if (stop === undefined) return step;
  return {...step, operation: {...stop, argv: shellProgram('mariadb/hold', heldFile, ...stop.argv)}};
}

function stopCommand(operation: Operation, stage: string): ExecOperation | undefined {
  if (operation.kind === 'exec') return [idleStage.id, withdrawStage.id].includes(stage) ? operation : undefined;
  if (operation.kind !== 'unit' || operation.unit !== mariadbUnit || operation.state !== 'stopped') return undefined;
  return operation.masked === 'runtime'
    ? {kind: 'exec', argv: ['systemctl', 'mask', '--runtime', '--now', mariadbUnit], unless: neverSkip}
    : {kind: 'exec', argv: ['systemctl', 'stop', mariadbUnit], unless: isStoppedAlready};
}
