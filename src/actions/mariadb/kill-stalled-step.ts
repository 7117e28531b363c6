// The step that kills a server which has stopped applying changes (docs/database-recovery.md#restart-a-stalled-server).

import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {shellProgram} from '../command-operations.ts';
import {check, step} from '../step.ts';
import {isStoppedAlready} from './server.ts';

export const stalledStage: Stage = {id: 'galera-stalled', title: t('stop the stalled server'), mode: 'parallel'};

const watchSeconds = 15;
const reportFile = '/var/lib/hpcha/galera/stalled.txt';

export function killStalledStep(on: HostName, seqno: bigint): Step {
  return step({
    stage: stalledStage.id,
    on,
    title: t('kill mariadb if it applies nothing for {seconds} s', {seconds: watchSeconds}),
    operation: {
      kind: 'exec',
      argv: shellProgram('mariadb/kill-stalled', String(seqno), String(watchSeconds), reportFile),
      unless: isStoppedAlready,
    },
    after: [check('galera-at-rest')],
    timeoutMs: 120_000,
  });
}
