// The Slurm page shows the failover mechanism that the cluster really uses: the etcd lease, or Slurm's own backups.

import {describe, expect, it} from 'vitest';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {judgeSlurm} from '../../src/probes/slurm/judge.ts';
import type {ConsoleEvent} from '../../src/terminal/state/console-event.ts';
import {config, healthy} from '../actions/support/healthy.ts';
import {buildJudgement} from '../state/builders/judgement.ts';
import {buildState} from '../state/builders/state.ts';
import {leased} from '../support/slurm-lease.ts';
import {drawFrame} from './frame.tsx';
import {command} from './screens.ts';

const slurmPage = [command('service-4')];
const controllerPage = [command('column-right'), command('open', ['service:slurm'])];

function screen(snapshot: Snapshot, keys: readonly ConsoleEvent[]): string {
  const base = buildJudgement({});
  const slurm = judgeSlurm({snapshot, config, history: []}).verdict;
  const judgement = {...base, services: {...base.services, slurm}};
  const state = buildState({columns: 200, rows: 150, events: [{type: 'judged', judgement, snapshot}, ...keys]});
  return drawFrame(state).lines.join('\n');
}

describe('under the etcd lease', () => {
  it('the Slurm page shows the lease, the supervisors and the saved state', () => {
    const shown = screen(leased(), slurmPage);
    expect(shown).toMatch(/active slurmctld +server1/);
    expect(shown).toMatch(/lease holder +server1/);
    expect(shown).toMatch(/lease duration +\d/);
    expect(shown).toMatch(/supervisor +active +standby +standby/);
    expect(shown).toMatch(/latest state generation +3-10/);
  });

  it.each([
    ['Slurm page', slurmPage],
    ['controller page', controllerPage],
  ])('the %s shows no heartbeat and no takeover time', (_page, keys) => {
    const shown = screen(leased(), keys);
    expect(shown).toMatch(/supervisor +active/);
    expect(shown).not.toMatch(/heartbeat|SlurmctldTimeout|takes over/);
  });
});

describe("with Slurm's own backup controllers", () => {
  it('the Slurm page shows the heartbeat and the takeover time, and no lease', () => {
    const shown = screen(healthy(), slurmPage);
    expect(shown).toMatch(/heartbeat age/);
    expect(shown).toMatch(/backup takes over in/);
    expect(shown).toMatch(/SlurmctldTimeout/);
    expect(shown).not.toMatch(/lease/);
  });
});
