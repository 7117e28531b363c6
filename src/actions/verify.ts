import type {ClusterConfig} from '../config/schema.ts';
import type {Stage} from '../core/plan.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {word} from '../text/cells.ts';
import {t} from '../text/phrases.ts';
import type {Phase, PhasePart} from './phase.ts';
import {plannedComputeNodes} from './platform.ts';
import {lacksGpus} from './slurm/deploy-site.ts';
import {addressProof, cleanStage, fileProof, jobProof, proveStage, rowProof} from './verify/proofs.ts';
import {redisProof} from './verify/redis-proof.ts';

export {keyInRange, keySlot} from './verify/redis-key-slot.ts'; // FORWARD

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

/** Only what the configuration enables, and only compute nodes that were seen, is proven. Nothing here counts as a change. */
function planVerify(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !lacksGpus(snapshot, node));
  return {
    kind: 'part',
    stages,
    steps: [
      ...fileProof(config),
      ...rowProof(config),
      ...redisProof(config),
      ...jobProof(config, nodes),
      ...addressProof(config),
    ],
    notes: [],
    decidedBy: {nodes: nodes.length},
  };
}
