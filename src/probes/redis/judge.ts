// Judges Redis from the readings of all controllers, in the configured mode.

import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {judgeClusterMode} from './cluster-mode.ts';
import {judgeSentinelMode} from './sentinel-mode.ts';

export function judgeRedis(input: JudgeInput): ServiceJudgement {
  return input.config.redis.mode === 'sentinel' ? judgeSentinelMode(input) : judgeClusterMode(input);
}
