// Decides which changes cannot be made while a controller is down.

import type {Step} from '../../base/core/plan.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import {serviceTable} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {AppliedRevision} from '../action.ts';
import {filesWrittenBy} from '../reference-copies.ts';
import {marksOf} from './affected-steps.ts';

const quorumPhases: readonly number[] = [
  serviceTable.mariadb.phase,
  serviceTable.redis.phase,
  serviceTable.keepalived.phase,
];

/** The parts of the other phases that restart a member of a quorum, or change who its members are. */
const quorumStages = /^(glusterfs-(peers|names)|slurm-(lease|state|munge))/;

const ownDirectories = /^\/(etc|usr\/local\/lib)\/hpcha\//;

/** Our own settings and scripts can be written whatever the state of their service, unless that causes a restart. */
export function onlyWritesFiles(step: Step): boolean {
  const files = filesWrittenBy(step);
  return files.length > 0 && files.every(({path}) => ownDirectories.test(path)) && marksOf(step.operation).length === 0;
}

/** With one member down, the restart of another would take the quorum away. */
export function disturbsQuorum(step: Step, phase: number | undefined, config: ClusterConfig): boolean {
  const concernsQuorum = quorumPhases.includes(phase ?? -1) || quorumStages.test(step.stage);
  const isOnController = config.nodes.controllers.some(({hostname}) => hostname === step.on);
  return concernsQuorum && isOnController && !onlyWritesFiles(step);
}

/** A controller would return with another idea of who its peers are. */
export function changesControllers(applied: readonly AppliedRevision[], {nodes}: ClusterConfig): boolean {
  return applied.some(
    ({config: {nodes: old}}) =>
      old.controllers.length !== nodes.controllers.length ||
      old.controllers.some((each, index) => !isDeepEqual(each, nodes.controllers[index], ['ssh'])),
  );
}
