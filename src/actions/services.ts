// For each service, the functions that deploy, start and stop it, take one controller out of it, and test it.

import type {Text} from '../base/core/message.ts';
import type {ManagedService} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {ActionContext} from './action.ts';
import type {Drain} from './drain.ts';
import {glusterfsPhase} from './glusterfs/deploy.ts';
import {glusterDrain} from './glusterfs/leave.ts';
import {startGluster} from './glusterfs/start.ts';
import {stopGluster} from './glusterfs/stop.ts';
import {keepalivedPhase} from './keepalived/deploy.ts';
import {vipEffects} from './keepalived/effects.ts';
import {startKeepalived} from './keepalived/start.ts';
import {stopKeepalived} from './keepalived/stop.ts';
import {mariadbPhase} from './mariadb/deploy.ts';
import {mariadbDrain} from './mariadb/leave.ts';
import {startArbitrator} from './mariadb/start.ts';
import {stopMariadb} from './mariadb/stop.ts';
import type {Phase} from './phase.ts';
import type {PlanFragment} from './plan-fragment.ts';
import {redisPhase} from './redis/deploy.ts';
import {redisDrain} from './redis/leave.ts';
import {startRedis} from './redis/start.ts';
import {stopRedis} from './redis/stop.ts';
import {slurmPhase} from './slurm/deploy.ts';
import {slurmDrain} from './slurm/leave.ts';
import {startSlurm} from './slurm/start.ts';
import {stopSlurm} from './slurm/stop.ts';
import type {StartContext} from './start-part.ts';
import type {StopInput, StopPart} from './stop-part.ts';
import {glusterScenario} from './test/glusterfs.ts';
import {keepalivedScenario} from './test/keepalived.ts';
import {mariadbScenario} from './test/mariadb.ts';
import {redisScenario} from './test/redis.ts';
import type {PlanScenario} from './test/scenario.ts';
import {slurmScenario} from './test/slurm.ts';
import {webScenario} from './test/web.ts';
import {webPhase} from './web/deploy.ts';
import {stopWeb} from './web/leave.ts';
import {startWeb} from './web/start.ts';

export type OperatedService = {
  readonly deploy: Phase;
  /** Starts the service on some controllers, without configuring it. If absent, `start --degraded` skips it. */
  start?(context: StartContext): PlanFragment;
  /**
   * The lowest number stops first (docs/development/services.md#start-and-stop-order). The VIP goes first, so that it
   * never points to a service that is stopping. After that, each service stops before the services that it writes to.
   */
  readonly stopOrder: number;
  stop(context: ActionContext<StopInput>): StopPart;
  /** The consequences of stopping the service, if there is more to say than that it is down. */
  readonly mayLose?: Text;
  readonly drain?: Drain;
  readonly test: PlanScenario;
};

export const operatedServices: Readonly<Record<ManagedService, OperatedService>> = {
  glusterfs: {
    deploy: glusterfsPhase,
    start: startGluster,
    stopOrder: 6,
    stop: stopGluster,
    drain: glusterDrain,
    test: glusterScenario,
  },
  mariadb: {
    deploy: mariadbPhase,
    start: startArbitrator,
    stopOrder: 4,
    stop: stopMariadb,
    mayLose: t(
      'No stored data. The databases are down until the next start, and slurmctld queues accounting records until then.',
    ),
    drain: mariadbDrain,
    test: mariadbScenario,
  },
  redis: {deploy: redisPhase, start: startRedis, stopOrder: 5, stop: stopRedis, drain: redisDrain, test: redisScenario},
  slurm: {
    deploy: slurmPhase,
    start: startSlurm,
    stopOrder: 3,
    stop: stopSlurm,
    mayLose: t('No stored data. Running jobs continue, but no job can be submitted until the next start.'),
    drain: slurmDrain,
    test: slurmScenario,
  },
  keepalived: {
    deploy: keepalivedPhase,
    start: startKeepalived,
    stopOrder: 1,
    stop: stopKeepalived,
    mayLose: t('No stored data. No controller holds the VIP until the next start.'),
    drain: {effects: vipEffects},
    test: keepalivedScenario,
  },
  web: {
    deploy: webPhase,
    start: startWeb,
    stopOrder: 2,
    stop: stopWeb,
    mayLose: t('No stored data. The portal is unavailable until the next start. Jobs and files are not affected.'),
    test: (config, _snapshot, webUser) => webScenario(config, webUser),
  },
};
