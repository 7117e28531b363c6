// The Redis scenario of `test`.

import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {redisTestSteps} from '../verify/redis-test.ts';
import {emptyScenario, type Scenario, stage, stageId} from './scenario.ts';

/** Increments a counter on the current master, and reads the new value on every replica. */
export function redisScenario(config: ClusterConfig): Scenario {
  const prove = stage('redis', 'prove', t('increment a counter on the master'));
  const see = stage('redis', 'see', t('read the new value on every instance'));
  const clean = stage('redis', 'clean', t('delete the test counters'));
  const stages = {prove: prove.id, see: see.id, clean: stageId('redis', 'clean')};
  return {...emptyScenario, stages: [prove, see, clean], steps: redisTestSteps(config, {stages, key: 'hpcha:test'})};
}
