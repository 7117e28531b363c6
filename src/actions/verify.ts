// Phase 7 tests every service end to end, and removes its test data afterwards.

import type {Stage} from '../base/core/plan.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import {word} from '../base/text/cells.ts';
import {t} from '../base/text/phrases.ts';
import {isLoginNode} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {Phase, PhasePart} from './phase.ts';
import {plannedComputeNodes, plannedSlurmNodes} from './platform.ts';
import {lacksGpus} from './slurm/deploy-gpus.ts';
import {redisTestSteps} from './verify/redis-test.ts';
import {
  cleanStage,
  databaseTestSteps,
  jobTestSteps,
  loginTestSteps,
  proveStage,
  vipTestSteps,
  volumeTestSteps,
} from './verify/service-tests.ts';

const stages: readonly Stage[] = [
  {id: proveStage, title: t('Verify: test the volume, MariaDB, Redis, Slurm and the VIP'), mode: 'parallel'},
  {id: 'verify-see', title: t('Verify: read the test data back'), mode: 'parallel'},
  {id: cleanStage, title: t('Verify: remove the test data'), mode: 'parallel'},
];

export const verifyPhase: Phase = {
  number: 7,
  name: 'verify',
  title: word('phase.verify'),
  plan: planVerify,
};

/** Tests only the enabled services and the reachable compute nodes. No step counts as a change. */
function planVerify(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const nodes = plannedSlurmNodes(snapshot, config).filter((node) => !lacksGpus(snapshot, node));
  return {
    kind: 'part',
    stages,
    steps: [
      ...volumeTestSteps(config),
      ...databaseTestSteps(config),
      ...redisTestSteps(config),
      ...jobTestSteps(config, nodes),
      ...loginTestSteps(config, plannedComputeNodes(snapshot, config).filter(isLoginNode)),
      ...vipTestSteps(config),
    ],
    notes: [],
    decidedBy: {nodes: nodes.length},
  };
}
