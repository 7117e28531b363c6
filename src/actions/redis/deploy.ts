// Phase 3: deploys Redis with Sentinel or as a Redis cluster. Existing data is never flushed or reset.

import type {Finding} from '../../base/core/finding.ts';
import {serviceTable} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {isUnusableInRedis, isUnusableInSentinel} from '../../base/core/unusable-values.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {planClusterMode} from './deploy-cluster.ts';
import {chooseMaster, redisRefusals} from './deploy-decide.ts';
import {packageSteps, programRefusals} from './deploy-packages.ts';
import {sentinelNotes, sentinelStages, sentinelSteps} from './deploy-sentinel.ts';

export const redisPhase: Phase = {
  number: serviceTable.redis.phase,
  name: 'redis',
  title: {en: 'Redis', ko: 'Redis'},
  plan: planRedis,
};

function planRedis(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersWith(config, 'redis');
  if (controllers.length === 0) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = [
    ...redisRefusals(snapshot, config),
    ...programRefusals(snapshot, config),
    ...passwordRefusals(config),
  ];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  const packages = controllers.flatMap(({hostname}) => packageSteps('redis-files', hostname, snapshot, config));
  if (config.redis.mode === 'cluster') return planClusterMode(snapshot, config, packages);
  const choice = chooseMaster(snapshot, config);
  if (choice.kind === 'refusal') return choice;
  return {
    kind: 'part',
    stages: sentinelStages,
    steps: [...packages, ...sentinelSteps(snapshot, config, choice.host)],
    notes: sentinelNotes(config),
    decidedBy: {mode: 'sentinel', master: choice.host},
  };
}

function passwordRefusals(config: ClusterConfig): readonly Finding[] {
  const password = config.redis.password?.reveal() ?? '';
  const base = {level: 'critical', where: 'cluster', service: 'redis', params: {}} as const;
  if (isUnusableInRedis(password)) return [{...base, code: 'RedisPasswordUnquotable'}];
  const usesSentinels = config.redis.mode === 'sentinel';
  return usesSentinels && isUnusableInSentinel(password) ? [{...base, code: 'SentinelPasswordUnquotable'}] : [];
}
