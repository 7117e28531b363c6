// The remedy for a masked unit depends on who has masked it.

import {expect, it} from 'vitest';
import {withMaintenanceRemedy} from '../../src/engine/monitor/remedies.ts';
import {unitFindings} from '../../src/probes/host/judge-units.ts';
import {seen} from '../actions/support/cluster.ts';

it.each([
  ['by an operator', 'masked', null, 'systemctl unmask mariadb.service'],
  ['by maintenance', 'masked-runtime', 'until noon', 'maintenance off server2'],
  ['by another operation, such as a recovery from split-brain', 'masked-runtime', null, undefined],
])('a unit that was masked %s', (_, enabled, maintenance, remedy) => {
  const facts = {units: [{unit: 'mariadb.service', enabled}], failedUnits: [], pendingRestarts: [], leftovers: []};
  const snapshot = {hosts: {keepalived: {server2: seen({maintenance})}}};
  const findings = withMaintenanceRemedy(snapshot, unitFindings('server2', facts));
  expect(findings.map((finding) => finding.remedy)).toEqual([remedy]);
});
