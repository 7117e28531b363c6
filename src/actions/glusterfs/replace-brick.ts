// The plan of `replace-brick`: makes an empty disk at the same path a brick again, and heals it from the other bricks
// (docs/development/services.md#replaced-controller).

import {script} from '../../base/core/argv.ts';
import type {PlanResult, Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {brickControllers} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext} from '../action.ts';
import {exitsZero, runAlways, shellProgram} from '../command-operations.ts';
import {check, checkOn, step} from '../step.ts';
import {newBrickBlockers} from './brick-disks.ts';
import {
  blocker,
  brickName,
  brickTable,
  healTimeoutMs,
  lacksDaemon,
  observedVolume,
  refused,
  type Volume,
} from './volume.ts';

/** The controller whose disk was replaced. */
export type ReplaceInput = {readonly host: HostName};

/** The host and path stay the same. All other bricks must be online and free of split brain. */
export function planReplaceBrick(context: ActionContext<ReplaceInput>): PlanResult {
  const {input, config} = context;
  const seen = observedVolume(context);
  if ('code' in seen) return refused(seen);
  const {volume} = seen;
  const brick = volume.bricks.find(({host}) => host === input.host);
  const others = volume.bricks.filter(({host}) => host !== input.host);
  const findings = [
    ...(brick === undefined
      ? [blocker('GlusterNoBrickThere', input.host, {names: volume.bricks.map(({host}) => host).join(', ')})]
      : []),
    ...others.filter(({online}) => !online).map(({host}) => blocker('GlusterBrickAway', host)),
    ...others
      .filter(({splitBrain}) => (splitBrain ?? 0) > 0)
      .map(({host, splitBrain}) => blocker('GlusterEntriesSplit', host, {count: splitBrain ?? 0, volume: volume.name})),
    ...(brick !== undefined && lacksDaemon(context, brick) ? [blocker('GlusterNeedsDaemon', input.host)] : []),
    ...(brick?.online === true ? [blocker('GlusterBrickServes', input.host, {path: brick.path})] : []),
    ...(brick?.online === false ? newBrickBlockers(context, [input.host]) : []),
  ];
  const [commandHost] = brickControllers(config)
    .map(({hostname}) => hostname)
    .filter((host) => host !== input.host);
  if (brick === undefined || commandHost === undefined || findings.length > 0)
    return {kind: 'refusal', findings, evidence: brickTable(volume)};
  return {kind: 'plan', plan: replacePlan(config, volume, brick, commandHost)};
}

function replacePlan(config: ClusterConfig, volume: Volume, brick: Volume['bricks'][number], commandHost: HostName) {
  const name = brickName(brick);
  const others = volume.bricks.map(({host}) => host).filter((host) => host !== brick.host);
  const gluster = (...args: readonly string[]) => ['gluster', '--mode=script', 'volume', ...args] as const;
  const neverMatches = {
    argv: gluster('info', volume.name),
    expect: {kind: 'stdout-matches', pattern: '^Nothing matches$'},
  } as const;
  return {
    action: 'replace-brick',
    title: t('rebuild the brick of {host} from the other bricks', {host: brick.host}),
    danger: 'destructive' as const,
    target: config.cluster.name,
    stages: [
      {id: 'brick-reset', title: t('take the brick offline'), mode: 'parallel'},
      {id: 'brick-place', title: t('create the brick directory'), mode: 'parallel'},
      {id: 'brick-commit', title: t('bring the brick online'), mode: 'parallel'},
      {id: 'brick-fill', title: t('heal the brick'), mode: 'parallel'},
    ] satisfies readonly Stage[],
    steps: [
      step({
        stage: 'brick-reset',
        on: commandHost,
        title: t('start reset-brick for {brick}', {brick: name}),
        ...runAlways(gluster('reset-brick', volume.name, name, 'start')),
        before: [
          checkOn(brick.host, 'gluster-brick-unused', {path: brick.path}),
          checkOn(brick.host, 'gluster-brick-disk', {path: brick.path, others}),
        ],
        timeoutMs: 120_000,
      }),
      step({
        stage: 'brick-place',
        on: brick.host,
        title: t('create the directory {path}', {path: brick.path}),
        operation: {kind: 'directory', path: brick.path, mode: '0755', owner: 'root', group: 'root'},
      }),
      step({
        stage: 'brick-commit',
        on: commandHost,
        title: t('commit reset-brick for {brick}', {brick: name}),
        operation: {
          kind: 'exec',
          argv: shellProgram('members/gluster', 'volume', 'reset-brick', volume.name, name),
          unless: neverMatches,
        },
        after: [check('gluster-bricks-online', {volume: volume.name, bricks: volume.bricks.length})],
        timeoutMs: 120_000,
      }),
      ...restoreAuthAllowSteps('brick-commit', commandHost, volume),
      step({
        stage: 'brick-fill',
        on: commandHost,
        title: t('run a full heal'),
        operation: {kind: 'verify', act: {via: 'exec', argv: gluster('heal', volume.name, 'full')}},
        after: [check('gluster-heal-zero', {volume: volume.name})],
        timeoutMs: healTimeoutMs,
      }),
    ],
    mayLose: t('Nothing that is on the other bricks. {path} on {host} must be empty.', {
      path: brick.path,
      host: brick.host,
    }),
    notes: [],
    evidence: brickTable(volume),
    decidedBy: {brick: name},
  };
}

/** GlusterFS 9.2 may corrupt auth.allow when bricks change (GlusterFS issues 2524 and 2625). */
function restoreAuthAllowSteps(stage: string, on: HostName, {name, options}: Volume): readonly Step[] {
  const allowed = options['auth.allow'];
  if (allowed === undefined) return [];
  const unless = exitsZero(
    script('hpcha-allowed', 'gluster volume info "$1" | grep -qxF "auth.allow: $2"', name, allowed),
  );
  return [
    step({
      stage,
      on,
      title: t('restore auth.allow if it changed'),
      operation: {
        kind: 'exec',
        argv: ['gluster', '--mode=script', 'volume', 'set', name, 'auth.allow', allowed],
        unless,
      },
    }),
  ];
}
