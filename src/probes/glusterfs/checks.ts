// The GlusterFS checks that plans may name: the pool, the volume layout, its bricks and pending heals.

import {programText} from '../../assets.ts';
import type {Argv} from '../../base/core/argv.ts';
import type {CheckResult} from '../../base/core/check.ts';
import {isHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckContext} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, unknown, yes} from '../check-group.ts';
import {inspect} from '../host/checks.ts';
import {largestHealCount} from './heal-backlog.ts';
import {parseHealSummary, parsePool, parseVolumeInfo, parseVolumeStatus, type VolumeInfo} from './parse.ts';

/** A heal summary queries every brick. */
const glusterTimeoutMs = 20_000;

/** A plan repeats its check without a pause, and a listing slows the heal. So it only confirms the last few entries. */
const maxListedHeals = 50;

const brickStateScript = programText('glusterfs/standing.sh');

const nearestMountScript = programText('glusterfs/nearest-mount.sh');

async function glusterXml(context: CheckContext, words: readonly string[], signal: AbortSignal): Promise<string> {
  const argv: Argv = ['gluster', '--xml', '--mode=script', ...words];
  return (await inspect(context, argv, signal, glusterTimeoutMs)).stdout;
}

async function volumeNamed(context: CheckContext, name: string, signal: AbortSignal): Promise<VolumeInfo | undefined> {
  const volumes = parseVolumeInfo(await glusterXml(context, ['volume', 'info'], signal), context.host);
  return volumes.find((volume) => volume.name === name);
}

async function countPeers(
  context: CheckContext,
  signal: AbortSignal,
): Promise<{readonly connected: number; readonly total: number; readonly saw: Text}> {
  const {peers} = parsePool(await glusterXml(context, ['pool', 'list'], signal), context.host);
  const states = peers.map((peer) => `${peer.hostname} ${peer.connected ? 'connected' : 'disconnected'}`).join(', ');
  const connected = peers.filter((peer) => peer.connected).length;
  return {connected, total: peers.length, saw: states || t('no peers in the pool')};
}

export const glusterChecks = {
  /** Holds if at least that many peers are connected and none is disconnected. */
  'gluster-peers-connected': async (context, args: {count: number}, signal) => {
    const {connected, total, saw} = await countPeers(context, signal);
    return holds(connected === total && connected >= args.count, saw);
  },

  /** Holds if at least that many peers are connected, even if others are not. */
  'gluster-peers-at-least': async (context, args: {count: number}, signal) => {
    const {connected, saw} = await countPeers(context, signal);
    return holds(connected >= args.count, saw);
  },

  'gluster-volume-started': async (context, args: {volume: string}, signal) => {
    const volume = await volumeNamed(context, args.volume, signal);
    if (volume === undefined) return no(t('volume {volume} does not exist', {volume: args.volume}));
    return holds(volume.started, `${volume.name} is ${volume.started ? 'started' : 'not started'}`);
  },

  /** Arguments: `volume`, `replica`, `bricks` (as `host:/path`). */
  'gluster-volume-shape': async (
    context,
    args: {volume: string; replica: number; bricks: readonly string[]},
    signal,
  ) => {
    const volume = await volumeNamed(context, args.volume, signal);
    if (volume === undefined) return no(t('volume {volume} does not exist', {volume: args.volume}));
    const same = [...volume.bricks].sort().join(' ') === [...args.bricks].sort().join(' ');
    const saw = `${volume.type}, replica ${volume.replicaCount}: ${volume.bricks.join(' ')}`;
    return holds(same && volume.replicaCount === args.replica, saw);
  },

  /** Arguments: `volume`, `bricks` (a count). Holds if the volume has that many bricks and all are online. */
  'gluster-bricks-online': (context, args: {volume: string; bricks: number}, signal) =>
    unknownWhileLocked(async () => {
      const {volume} = args;
      const {bricks} = parseVolumeStatus(await glusterXml(context, ['volume', 'status', volume], signal), context.host);
      const down = [...bricks].filter(([, {online}]) => !online).map(([name]) => name);
      if (down.length > 0) return no(t('offline: {bricks}', {bricks: down.join(', ')}));
      return holds(bricks.size === args.bricks, t('{count} bricks are online', {count: bricks.size}));
    }),

  /** Holds if every brick reports that no heals are pending. */
  'gluster-heal-zero': (context, args: {volume: string}, signal) => nothingToHeal(context, args.volume, signal),

  /**
   * Holds if no pending heal can depend on the brick of the leaving controller. A brick
   * without a process cannot be a heal source.
   */
  'gluster-brick-spare': async (context, args: {volume: string; leaving: string}, signal) => {
    const host = args.leaving;
    const {exitCode} = await inspect({...context, host}, ['pgrep', '-x', 'glusterfsd'], signal);
    if (exitCode === 1) return yes(t('no brick process is running on {host}', {host}));
    return nothingToHeal(context, args.volume, signal);
  },

  /**
   * Holds if this controller's brick is fully healed. A missing or empty brick also
   * passes, because it cannot heal until it is replaced.
   */
  'gluster-caught-up': async (context, {path, volume}: {volume: string; path: string}, signal) => {
    const found = await brickState(context, path, signal);
    if (found === 'absent' || found === 'blank')
      return yes(t('{path} is missing or empty; run replace-brick --host {host}', {path, host: context.host}));
    return nothingToHeal(context, volume, signal);
  },

  /**
   * Fails if the directory is on the root filesystem here but on a separate disk on the
   * other hosts. An unmounted disk looks like an empty one. Data written in its place would fill the root filesystem
   * and be hidden by the next mount.
   */
  'gluster-brick-disk': async (context, args: {path: string; others: readonly string[]}, signal) => {
    const {path} = args;
    const mountOf = async (host: HostName): Promise<string> => {
      const output = await inspect(
        {...context, host},
        ['sh', '-c', nearestMountScript, 'hpcha-brick-disk', path],
        signal,
      );
      return output.exitCode === 0 ? output.stdout.trim() : '';
    };
    const own = await mountOf(context.host);
    if (own === '')
      return unknown(t('cannot determine the filesystem of {path} on {host}', {host: context.host, path}));
    if (own !== '/') return yes(`${path} is on ${own}`);
    const others = await Promise.all(args.others.map(async (host) => ({host, mount: await mountOf(host)})));
    const unresponsive = others.filter(({mount}) => mount === '').map(({host}) => host);
    if (others.some(({mount}) => mount === '/'))
      return yes(t('{path} is on the root filesystem, as on another controller', {path}));
    if (unresponsive.length > 0)
      return unknown(t('cannot determine the filesystem of {path} on {host}', {host: unresponsive.join(', '), path}));
    const otherMounts = others.map(({host, mount}) => `${host}: ${mount}`).join(', ');
    return no(
      t(
        '{path} would be on the root filesystem of {host}, but the other controllers use a separate disk ({others}). Mount the brick disk, then run this again',
        {path, host: context.host, others: otherMounts},
      ),
    );
  },

  /**
   * Holds if `gluster volume start force` is safe for this brick. glusterd skips a missing directory.
   * But it marks an empty one as a brick, which then counts as a complete replica and is never healed.
   */
  'gluster-brick-known': async (context, {path}: {path: string}, signal) => {
    const found = await brickState(context, path, signal);
    const {host} = context;
    if (found === 'used') return yes(t('{path} is a brick', {path}));
    if (found === 'absent') return yes(t('{path} does not exist, so no brick will start on it', {path}));
    if (found === 'idle') return yes(t('glusterd is not running on {host}, so no brick will start there', {host}));
    if (found !== 'blank') return unknown(t('cannot inspect {path} on {host}', {host, path}));
    return no(
      t(
        '{path} on {host} is empty, and a forced start would treat it as a complete replica. Mount its disk. If the disk is new, run replace-brick --host {host}. To start the other bricks first, stop glusterd on {host} and run heal-gluster.',
        {path, host},
      ),
    );
  },

  /** Holds unless the brick's directory is missing. */
  'gluster-brick-exists': async (context, {path}: {path: string}, signal) => {
    if ((await brickState(context, path, signal)) !== 'absent') return yes(path);
    return no(
      t('{path} does not exist on {host}. Mount its disk. If the disk is new, run replace-brick --host {host}.', {
        path,
        host: context.host,
      }),
    );
  },

  /** Holds if the directory is empty or missing, so no volume has used it. */
  'gluster-brick-unused': async (context, {path}: {path: string; volume?: string}, signal) => {
    const output = await inspect(
      context,
      ['find', '-H', path, '-mindepth', '1', '-maxdepth', '1', '-print', '-quit'],
      signal,
    );
    if (output.exitCode !== 0 && !/No such file/.test(output.stderr))
      return unknown(output.stderr.trim().slice(0, 200));
    const found = output.stdout.trim();
    return found === '' ? yes(`${path} is empty`) : no(`${path} contains ${found}`);
  },
} satisfies CheckGroup;

async function brickState(context: CheckContext, path: string, signal: AbortSignal): Promise<string> {
  return (await inspect(context, ['sh', '-c', brickStateScript, 'hpcha-brick', path], signal)).stdout.trim();
}

function nothingToHeal(context: CheckContext, volume: string, signal: AbortSignal): Promise<CheckResult> {
  return unknownWhileLocked(async () => {
    const countArgv: Argv = ['gluster', '--mode=script', 'volume', 'heal', volume, 'statistics', 'heal-count'];
    const count = largestHealCount((await inspect(context, countArgv, signal, glusterTimeoutMs)).stdout);
    if (count > maxListedHeals) return no(t('{count} entries pending heal', {count}));
    const words = ['volume', 'heal', volume, 'info', 'summary'];
    const bricks = [...parseHealSummary(await glusterXml(context, words, signal), context.host)];
    const unresponsive = bricks.filter(([, {pending}]) => pending === null).map(([name]) => name);
    if (unresponsive.length > 0) return unknown(t('no heal count from {hosts}', {hosts: unresponsive.join(', ')}));
    const pending = bricks.reduce((sum, [, each]) => sum + (each.pending ?? 0), 0);
    const split = bricks.reduce((sum, [, each]) => sum + (each.splitBrain ?? 0), 0);
    return holds(
      bricks.length > 0 && pending === 0 && split === 0,
      t('{pending} entries pending heal, {split} in split-brain', {pending, split}),
    );
  });
}

/** "Another transaction is in progress" means that another client holds the lock. `unknown` makes the caller retry. */
async function unknownWhileLocked(check: () => Promise<CheckResult>): Promise<CheckResult> {
  try {
    return await check();
  } catch (thrown) {
    if (isHpchaError(thrown) && thrown.code === 'locked') return unknown(thrown.what);
    throw thrown;
  }
}
