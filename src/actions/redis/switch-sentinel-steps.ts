// Steps of a lossless switchover in Sentinel mode: pause writes, wait until the replica has caught up, then let the
// sentinels promote it.

import type {Stage, Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, checkOn, step} from '../step.ts';
import {type RedisNode, serverInfo} from './masters.ts';
import {replicaPriority} from './settings.ts';

export const sentinelSwitchStages: readonly Stage[] = [
  {id: 'redis-prefer', title: t('make the sentinels prefer the target'), mode: 'parallel'},
  {id: 'redis-pause', title: t('pause writes until the target has caught up'), mode: 'parallel'},
  {id: 'redis-move', title: t('promote the target through the sentinels'), mode: 'parallel'},
  {id: 'redis-follow', title: t('make the old master a replica'), mode: 'parallel'},
  {id: 'redis-unpause', title: t('resume writes'), mode: 'parallel', when: 'always'},
  {id: 'redis-level', title: t('reset the priority of the target'), mode: 'parallel', when: 'always'},
  {id: 'redis-prove', title: t('verify that all sentinels and replicas agree'), mode: 'parallel'},
];

/**
 * Longer than the whole switchover. A later step ends the pause, and it expires automatically if that step cannot run.
 */
const pauseMs = 30_000;

const preferredPriority = '1';

/**
 * SENTINEL FAILOVER alone behaves like a crash. Writes that the replica has not received are lost, and the old master
 * accepts writes for another eight seconds (sentinel.c waits that long before it demotes a stray master). So writes are
 * paused on the old master until it is a replica. They then fail with READONLY, and clients reconnect to the new
 * master.
 */
export function sentinelSwitchSteps(
  from: RedisNode,
  to: RedisNode,
  others: readonly RedisNode[],
  config: ClusterConfig,
): readonly Step[] {
  const name = config.redis.sentinel.master_name;
  // The plan does not wait for a stopped node, such as one in maintenance. The sentinels reconfigure it when it
  // returns.
  const sentinels = [from, to, ...others].filter(({facts}) => facts?.sentinel?.master != null);
  const replicas = [from, ...others].filter((node) => serverInfo(node) !== null).length;
  return [
    // Sentinels learn the priority from INFO, which they poll every ten seconds.
    priorityStep({
      stage: 'redis-prefer',
      on: to.host,
      title: t('set replica-priority to prefer this replica'),
      value: preferredPriority,
      after: sentinels.map(({host}) =>
        checkOn(host, 'sentinel-sees-priority', {name, address: to.address, priority: Number(preferredPriority)}),
      ),
    }),
    step({
      stage: 'redis-pause',
      on: from.host,
      title: t('pause writes'),
      operation: {
        kind: 'redis',
        port: 6379,
        look: {command: ['INFO', 'replication'], matches: '^role:slave'},
        commands: [['CLIENT', 'PAUSE', String(pauseMs), 'WRITE']],
      },
      before: [check('redis-role', {role: 'master'}), checkOn(to.host, 'redis-role', {role: 'slave'})],
      after: [check('redis-replica-level', {replica: to.address})],
      timeoutMs: 10_000,
    }),
    step({
      stage: 'redis-move',
      on: to.host,
      title: t('run SENTINEL FAILOVER'),
      operation: {
        kind: 'redis',
        port: 26_379,
        look: {
          command: ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name],
          matches: `^${to.address.replaceAll('.', '\\.')}$`,
        },
        commands: [['SENTINEL', 'FAILOVER', name]],
      },
      after: [
        check('redis-role', {role: 'master'}),
        ...sentinels.map(({host}) => checkOn(host, 'sentinel-names', {name, addresses: [to.address]})),
      ],
      timeoutMs: 25_000,
    }),
    step({
      stage: 'redis-follow',
      on: from.host,
      title: t('replicate from the new master'),
      operation: {
        kind: 'redis',
        port: 6379,
        look: {command: ['INFO', 'replication'], matches: `^master_host:${to.address.replaceAll('.', '\\.')}`},
        commands: [['REPLICAOF', to.address, '6379']],
      },
      before: [checkOn(to.host, 'redis-role', {role: 'master'})],
      after: [check('redis-role', {role: 'slave'})],
      timeoutMs: 15_000,
    }),
    step({
      stage: 'redis-unpause',
      on: from.host,
      title: t('resume writes'),
      operation: {kind: 'verify', act: {via: 'redis', port: 6379, commands: [['CLIENT', 'UNPAUSE']], tolerates: '^$'}},
    }),
    priorityStep({
      stage: 'redis-level',
      on: to.host,
      title: t('reset replica-priority'),
      value: originalPriority(to),
      after: [],
    }),
    step({
      stage: 'redis-prove',
      on: to.host,
      title: t('verify all replicas and sentinels'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [
        check('redis-settled', {port: 6379, replicas}),
        ...sentinels.map(({host}) => checkOn(host, 'sentinel-agrees', {name, others: sentinels.length - 1})),
      ],
      timeoutMs: 60_000,
    }),
  ];
}

type PriorityStep = Pick<Step, 'stage' | 'on' | 'title' | 'after'> & {readonly value: string};

/** Sets replica-priority. The sentinels promote the replica with the lowest value, and never one with 0. */
export function priorityStep({stage, on, title, value, after}: PriorityStep): Step {
  return step({
    stage,
    on,
    title,
    operation: {
      kind: 'redis',
      port: 6379,
      look: {command: ['CONFIG', 'GET', 'replica-priority'], matches: `^${value}$`},
      // The sentinels make the promoted server rewrite its file, including the priority. So a later change must be
      // saved too.
      commands: [
        ['CONFIG', 'SET', 'replica-priority', value],
        ['CONFIG', 'REWRITE'],
      ],
    },
    after,
    timeoutMs: 60_000,
  });
}

/**
 * The target's priority before the switchover. If an interrupted switchover left the preferred value, it is the
 * default.
 */
function originalPriority(to: RedisNode): string {
  const priority = to.facts?.instances[0]?.info?.['slave_priority'];
  return priority !== undefined && priority !== preferredPriority ? priority : defaultPriority;
}

/** The value that phase 3 sets. */
export const defaultPriority = String(replicaPriority);
