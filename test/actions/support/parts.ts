// Helpers of the phase tests: the part of one phase, the text of a file that a plan writes, Redis and Slurm readings.

import type {PhasePart} from '../../../src/actions/phase.ts';
import type {RedisFacts, RedisInstanceFacts} from '../../../src/base/core/facts/redis.ts';
import type {SlurmFacts} from '../../../src/base/core/facts/slurm.ts';
import type {ManagedFile} from '../../../src/base/core/operation.ts';
import type {Step} from '../../../src/base/core/plan.ts';
import {maskContent} from '../../../src/base/core/secret.ts';
import {unit} from './cluster.ts';

export type Part = Extract<PhasePart, {kind: 'part'}>;

export function partOf(part: PhasePart): Part {
  if (part.kind === 'part') return part;
  throw new Error(`no part: ${JSON.stringify(part)}`);
}

export function refusedCodes(part: PhasePart): readonly string[] {
  return part.kind === 'refusal' ? part.findings.map(({code, where}) => `${code}@${where}`) : [];
}

/** Whole files that a step writes. */
export function filesOf({operation}: Step): readonly ManagedFile[] {
  if (operation.kind === 'files') return operation.files;
  return operation.kind === 'file' ? [operation] : [];
}

/** The masked content of the file that the steps write on that host. */
export function fileOn(steps: readonly Step[], on: string, path: string): string {
  const found = steps
    .filter((step) => step.on === on)
    .flatMap((step) => filesOf(step).filter((file) => file.path === path));
  if (found[0] !== undefined) return maskContent(found[0].content);
  throw new Error(`no step writes ${path} on ${on}`);
}

export function instance(
  info: Readonly<Record<string, string>> | null,
  over: Partial<RedisInstanceFacts> = {},
): RedisInstanceFacts {
  return {
    port: 6379,
    unit: unit('redis-server.service', info === null ? 'inactive' : 'active'),
    info,
    config: {},
    error: null,
    clusterInfo: null,
    clusterNodes: null,
    ...over,
  };
}

/**
 * Redis on a controller whose sentinel reports that address as the master. With null, the sentinel does not respond.
 */
export function redis(info: Readonly<Record<string, string>> | null, sentinelSays: string | null): RedisFacts {
  return {
    instances: [instance(info)],
    sentinel: {
      unit: unit('redis-sentinel.service', sentinelSays === null ? 'inactive' : 'active'),
      master: sentinelSays === null ? null : {ip: sentinelSays},
      sentinels: null,
      replicas: null,
      quorumCheck: null,
      tilt: null,
      error: null,
    },
  };
}

export function slurm(over: Partial<SlurmFacts> = {}): SlurmFacts {
  return {
    slurmctld: unit('slurmctld.service', 'active'),
    slurmdbd: unit('slurmdbd.service', 'active'),
    munge: unit('munge.service', 'active'),
    version: '22.05.8',
    mungeKeyDigest: null,
    configDigest: null,
    conf: null,
    stateLocation: null,
    heartbeat: null,
    heartbeatError: null,
    ping: null,
    problems: [],
    ...over,
  };
}
