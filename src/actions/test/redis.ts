// The Redis scenario of `test`.

import type {ClusterConfig} from '../../config/schema.ts';
import {t} from '../../text/phrases.ts';
import {redisProof} from '../verify/redis-proof.ts';
import {nothing, type Scenario, stage, stageId} from './scenario.ts';

/** A counter on the master, whoever that is, with its new value on every replica. */
export function redisScenario(config: ClusterConfig): Scenario {
  const prove = stage('redis', 'prove', t('increment a counter on the master'));
  const see = stage('redis', 'see', t('read the new value on every instance'));
  const clean = stage('redis', 'clean', t('delete the test counters'));
  const stages = {prove: prove.id, see: see.id, clean: stageId('redis', 'clean')};
  return {...nothing, stages: [prove, see, clean], steps: redisProof(config, {stages, key: 'hpcha:test'})};
}
