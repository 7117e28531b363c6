// What could not be seen is called unknown on every page, never a loss: a path that is broken takes nothing from its owner.

import {describe, expect, it} from 'vitest';
import type {Judgement} from '../../src/base/core/verdict.ts';
import {locateVip} from '../../src/base/core/vip-location.ts';
import {buildJudgement, threeHosts} from '../state/builders/judgement.ts';
import {buildState} from '../state/builders/state.ts';
import {drawFrame} from './frame.tsx';
import {command} from './screens.ts';

const allSilent = buildJudgement({lost: threeHosts, owners: []});

function shown(judgement: Judgement, page: 'sites' | 'service-4'): string {
  const site = {name: 'north', level: judgement.level, tolerance: null, at: judgement.at, openAlerts: 0} as const;
  const sites = [{...site, vip: locateVip(judgement), runId: null, operating: false}];
  const state = buildState({
    columns: 120,
    rows: 40,
    events: [{type: 'judged', judgement}, {type: 'sites-seen', sites}, command(page)],
  });
  return drawFrame(state).lines.join('\n');
}

describe('while no controller can be reached', () => {
  it('the list of clusters does not say that the VIP is nowhere', () => {
    expect(shown(allSilent, 'sites')).toMatch(/north .*owner unknown/);
    const gone = buildJudgement({lost: threeHosts, confirmedLost: threeHosts, owners: []});
    expect(shown(gone, 'sites')).toMatch(/north .*no owner/);
  });

  it('the page of Slurm does not claim that no slurmctld is active', () => {
    expect(shown(allSilent, 'service-4')).toMatch(/heartbeat\) +unknown/);
    const stopped = threeHosts.map((host) => [`slurm@${host}`, {facts: {slurmctld: 'inactive'}}]);
    expect(shown(buildJudgement({cells: Object.fromEntries(stopped)}), 'service-4')).toMatch(/heartbeat\) +none/);
  });
});
