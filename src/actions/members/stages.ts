// The stages that `node` adds to the plan of `setup`, except those for GlusterFS (volume.ts). plan.ts gives their
// order.

import {galeraEvidence, isPrimary} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../cluster/mariadb.ts';
import {controllerNamed, controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Operation} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {converge} from '../command-operations.ts';
import type {Part} from '../compose.ts';
import {inOrder, part} from '../compose.ts';
import {hostnames} from '../hostnames.ts';
import {agreementOptions} from '../mariadb/deploy-server.ts';
import {surveyOf} from '../platform.ts';
import {drainSteps, stopSlurm} from '../slurm/leave.ts';
import {accountingHosts} from '../slurm/paths.ts';
import {check} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import type {Context} from './change.ts';

/** Galera reads its list of members only to find them at a start, and each restart is one more change of the quorum. */
export function withoutRestart(each: Step): Step {
  const {operation} = each;
  return operation.kind === 'file' && operation.path === serverSettingsFile
    ? {...each, operation: {...operation, marks: []}}
    : each;
}

/** Before the members change, and without a restart. */
export function timeToAgree(snapshot: Snapshot, config: ClusterConfig): Part {
  const options = agreementOptions(config);
  const title = t('set the Galera membership timeouts');
  return part(
    'members-galera',
    title,
    galeraEvidence(snapshot, config).flatMap((each) =>
      options && each.kind === 'seen' && isPrimary(each.facts)
        ? {on: each.host, title, operation: converge('mariadb/provider-options', 'set', ...options)}
        : [],
    ),
  );
}

export function stillServes(snapshot: Snapshot, host: HostName): boolean {
  return [
    seenValue(readingOf(snapshot, 'glusterfs', host))?.unit,
    seenValue(readingOf(snapshot, 'mariadb', host))?.unit,
    seenValue(readingOf(snapshot, 'slurm', host))?.slurmctld,
    ...(seenValue(readingOf(snapshot, 'redis', host))?.instances ?? []).map(({unit}) => unit),
  ].some(isRunning);
}

export function drained({snapshot, config}: Context, target: ClusterConfig, nodes: readonly HostName[]): Part {
  const [on] = hostnames(controllersOf(target, 'slurm'));
  // After a run that failed late, Slurm no longer knows them.
  const isKnown = seenValue(snapshot.shared.slurmCluster)?.nodesTotal !== target.nodes.compute_nodes.length;
  return part(
    'members-drain',
    t('drain the nodes and wait for their jobs'),
    on === undefined || nodes.length === 0 || !isKnown
      ? []
      : drainSteps(on, foldHosts(nodes), 'is taken out for good', config),
  );
}

export function retired({snapshot, config, input}: Context): Part {
  return part(
    'members-retire',
    t('prevent the removed hosts from rejoining'),
    input.goes
      .filter((host) => surveyOf(snapshot, host) !== undefined)
      .flatMap((on) => {
        const own =
          controllerNamed(config, on) === undefined
            ? []
            : ['keepalived*', 'nginx*', 'redis*', 'mariadb*', 'garb*', 'glusterd*'];
        return [
          {
            on,
            title: t('stop and disable the cluster services'),
            operation: converge('members/retire', 'retire', ...own, 'slurm*.service', 'hpcha-*'),
          },
          {
            on,
            title: t('unmount the volume'),
            operation: converge('members/forget-mount', 'forget', config.storage.gluster.mount_point),
          },
        ];
      }),
  );
}

export function idleArbitrators(config: ClusterConfig): Part {
  const hosts = hostnames(
    config.nodes.controllers.filter((each) => !each.services.mariadb && each !== arbitratorOf(config)),
  );
  return part(
    'members-garb',
    t('stop the arbitrator'),
    hosts.map((on) => ({
      on,
      title: t('stop the arbitrator'),
      operation: converge('members/retire', 'retire', 'garb.service'),
    })),
  );
}

/** A sentinel never forgets another one by itself, and counts it for the majority. Counts do not tell: one may have gone and one come. */
export function forgetSentinels(config: ClusterConfig): Part {
  const hosts = config.redis.mode === 'sentinel' ? hostnames(controllersOf(config, 'redis')) : [];
  const [name, others] = [config.redis.sentinel.master_name, hosts.length - 1];
  const title = t('Redis: remove departed members from the sentinels');
  const nobodyDown = String.raw`(?<![\s\S])(?![\s\S]*s_down)`;
  const reset = (list: string): Operation => ({
    kind: 'redis',
    port: 26379,
    look: {command: ['SENTINEL', list, name], matches: nobodyDown},
    commands: [['SENTINEL', 'RESET', name]],
  });
  return part(
    'members-redis',
    title,
    hosts.flatMap((on) =>
      ['SENTINELS', 'REPLICAS'].map((list) => ({
        on,
        title: t(
          list === 'SENTINELS'
            ? 'reset the sentinel if it lists a sentinel that is down'
            : 'reset the sentinel if it lists a replica that is down',
        ),
        operation: reset(list),
        after: [check('sentinel-agrees', {name, others})],
        timeoutMs: timeouts.unit,
      })),
    ),
    {mode: 'rolling'},
  );
}

export function shiftsSlurm(snapshot: Snapshot, config: ClusterConfig): boolean {
  const runs = hostnames(controllersOf(config, 'slurm')).map((host) =>
    isRunning(seenValue(readingOf(snapshot, 'slurm', host))?.slurmctld),
  );
  return runs.slice(0, -1).includes(false);
}

/** Controllers know each other by their places in the list: with two lists at once, two could take control. */
export function pauseSlurm(context: Context, config: ClusterConfig): Part {
  const idle = hostnames(controllersOf(config, 'slurm').filter((each) => !accountingHosts(config).includes(each)));
  const {steps} = stopSlurm({...context, config, input: {}});
  return inOrder(
    part(
      'members-slurmctld',
      t('stop the Slurm controllers'),
      steps.filter(({stage}) => stage === 'stop-slurmctld'),
      {mode: 'rolling'},
    ),
    part('members-slurmdbd', t('stop accounting'), [
      ...steps.filter(({stage}) => stage === 'stop-slurmdbd'),
      ...idle.map((on) => ({
        on,
        title: t('stop and disable slurmdbd'),
        operation: converge('members/retire', 'retire', 'slurmdbd.service'),
      })),
    ]),
  );
}
