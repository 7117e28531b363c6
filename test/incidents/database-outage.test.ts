// A database without a Primary component is one incident, whether its servers are stopped, waiting or running.

import {expect, it} from 'vitest';
import {headlines} from '../../src/engine/incidents/summary.ts';
import {IncidentTracker} from '../../src/engine/incidents/tracker.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const warning = (code, where, params = {}) => ({code, where, level: 'warning', params});
const effects = [
  warning('KeepalivedCheckFailing', 'server1'),
  warning('WebServiceFailed', 'server2'),
  warning('UnitFailed', 'server3', {unit: 'mariadb.service'}),
  warning('SlurmAccountingDown', 'cluster'),
];

it.each(['GaleraAllDown', 'GaleraWaitsForPrimary', 'GaleraNonPrimary'])('%s groups its effects', async (code) => {
  const {config, snapshot, judgement} = await recordedCluster();
  const findings = [{code, where: 'cluster', level: 'critical', service: 'mariadb', params: {}}, ...effects];
  const tracked = new IncidentTracker(config).follow({...judgement, findings}, snapshot);
  expect(headlines(tracked).map((each) => each.code)).toEqual([code]);
});
