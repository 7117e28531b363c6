// Steps that collect evidence for a Galera recovery: recover the seqno of stopped nodes, or wait for running ones.

import {programText} from '../../assets.ts';
import {galeraNice} from '../../base/core/galera-recovery.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {startWindowSeconds} from '../../engine/cluster/galera-bootstrap/starting.ts';
import {shellProgram} from '../command-operations.ts';
import {cpuPrioritySettings} from '../cpu-priority.ts';
import {check, step} from '../step.ts';
import {seqnoRecoveryTimeoutMs} from './timeouts.ts';

export const recoverStage: Stage = {
  id: 'galera-recover',
  title: t('recover the seqno of stopped database nodes'),
  mode: 'parallel',
};
export const waitStage: Stage = {
  id: 'galera-wait',
  title: t('wait for Galera to recover automatically'),
  mode: 'parallel',
};

const recoverScript = programText('mariadb/recover.sh');

/** The recovery runs in a transient unit, so that a dropped connection cannot interrupt it. */
export function recoverSeqnoSteps(hosts: readonly HostName[]): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: recoverStage.id,
      on,
      title: t('recover the seqno (galera_recovery)'),
      operation: {
        kind: 'verify',
        act: {
          via: 'exec',
          argv: [
            'systemd-run',
            '--quiet',
            '--wait',
            '--collect',
            '--pipe',
            ...cpuPrioritySettings(galeraNice).map((setting) => `--property=${setting}`),
            '--unit=hpcha-galera-recover',
            'sh',
            '-c',
            recoverScript,
          ],
        },
      },
      before: [check('galera-at-rest')],
      after: [check('galera-position-recorded')],
      timeoutMs: seqnoRecoveryTimeoutMs,
    }),
  );
}

const waitScript = programText('mariadb/wait.sh');

export function waitSteps(hosts: readonly HostName[], seconds: number): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: waitStage.id,
      on,
      title: t('wait for Galera to become Primary'),
      operation: {
        kind: 'verify',
        act: {via: 'exec', argv: ['sh', '-c', waitScript, 'hpcha-galera-wait', String(seconds)]},
      },
      timeoutMs: 150_000,
    }),
  );
}

export function awaitStartSteps(hosts: readonly HostName[]): readonly Step[] {
  const argv = shellProgram('mariadb/await-start', String(startWindowSeconds));
  return hosts.map((on) =>
    step({
      stage: waitStage.id,
      on,
      title: t('wait until the start succeeds, fails or is overdue'),
      operation: {kind: 'verify', act: {via: 'exec', argv}},
      timeoutMs: 3 * startWindowSeconds * 1000,
    }),
  );
}
