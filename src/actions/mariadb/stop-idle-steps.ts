// Steps that stop servers which run without a Primary component, so that the next decision can rely on their disks.

import {programText} from '../../assets.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {check, step} from '../step.ts';
import {recordViewTriedStep} from './component-steps.ts';
import {isStoppedAlready, mariadbUnit} from './server.ts';
import {serverStopTimeoutMs} from './timeouts.ts';

export const idleStage: Stage = {id: 'galera-idle', title: t('stop the non-Primary nodes'), mode: 'parallel'};

/** For servers that accept SQL but are not Primary. A clean stop writes their seqno to grastate.dat. */
export function stopNonPrimarySteps(hosts: readonly HostName[]): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: idleStage.id,
      on,
      title: t('stop mariadb'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped'},
      after: [check('galera-at-rest')],
      timeoutMs: serverStopTimeoutMs,
    }),
  );
}

const killScript = programText('mariadb/end.sh');

/**
 * A server that waits for its last Primary component ignores SIGTERM, and its unit never sends SIGKILL. With MariaDB
 * 10.11.19, a stop hangs for as long as that wait lasts. Killing the server is safe, because it opens its data only
 * after it has found a component.
 */
export function killWaitingSteps(hosts: readonly HostName[], viewTried?: string): readonly Step[] {
  return hosts.flatMap((on) => [
    ...(viewTried === undefined ? [] : [recordViewTriedStep(idleStage.id, on, viewTried)]),
    step({
      stage: idleStage.id,
      on,
      title: t('kill mariadb, which is stuck starting'),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', killScript, 'hpcha-galera-end'],
        unless: isStoppedAlready,
      },
      after: [check('galera-at-rest')],
    }),
  ]);
}
