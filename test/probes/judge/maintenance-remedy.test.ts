// For a controller in maintenance, the remedy is to finish the maintenance, not to start what was stopped on purpose.

import {expect, it} from 'vitest';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {configOf, running, seen, unit, withReadings} from '../../actions/support/cluster.ts';
import {healthy, vrrp} from '../../actions/support/healthy.ts';

const config = configOf();
const flag = {owner: 'kim', reason: 'new disk', since: 1};

function remedies(maintenance: typeof flag | null): readonly (string | undefined)[] {
  const databases = {
    server1: seen(running()),
    server2: seen(running()),
    server3: seen({...running(), status: null, process: 'none' as const, unit: unit('mariadb.service', 'inactive')}),
  };
  const down = withReadings(healthy(), 'mariadb', databases);
  const snapshot = withReadings(down, 'keepalived', {server3: seen(vrrp({maintenance, vrrpState: 'FAULT'}))});
  const {findings} = judge({snapshot, config, history: []});
  const there = findings.filter(({where, remedy}) => where === 'server3' && remedy !== undefined);
  expect(there.map(({code}) => code)).toContain('GaleraNodeDown');
  return there.filter(({code}) => code === 'GaleraNodeDown' || code === 'VipMaintenance').map(({remedy}) => remedy);
}

it('the remedy is `maintenance off` on a controller in maintenance, and `start` elsewhere', () => {
  expect(remedies(flag)).toEqual(['maintenance off server3', 'maintenance off server3']);
  expect(remedies(null)).toEqual(['start']);
});
