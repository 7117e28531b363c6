// Checks of Gluster that plans may name: the pool, the volume's shape, its bricks, what is left to heal.

import {programText} from '../../assets.ts';
import type {Argv} from '../../core/argv.ts';
import {isHpchaError} from '../../core/error.ts';
import type {CheckResult} from '../../core/operation.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {CheckContext} from '../../transport/host.ts';
import {type CheckGroup, holds, listArg, no, numberArg, textArg, unknown, yes} from '../check-group.ts';
import {inspect} from '../host/checks.ts';
import {parseHealSummary, parsePool, parseVolumeInfo, parseVolumeStatus, type VolumeInfo} from './parse.ts';

/** Heal summaries ask every brick. */
const slowMs = 20_000;

const status = programText('glusterfs/standing.sh');

const nearestMount = programText('glusterfs/nearest-mount.sh');

async function xml(context: CheckContext, words: readonly string[], signal: AbortSignal): Promise<string> {
  const argv: Argv = ['gluster', '--xml', '--mode=script', ...words];
  return (await inspect(context, argv, signal, slowMs)).stdout;
}

async function volumeNamed(context: CheckContext, name: string, signal: AbortSignal): Promise<VolumeInfo | undefined> {
  const volumes = parseVolumeInfo(await xml(context, ['volume', 'info'], signal), context.host);
  return volumes.find((volume) => volume.name === name);
}

export const glusterChecks: CheckGroup = {
  /** count: so many other members are connected, and none is rejected or away. */
  'gluster-peers-connected': async (context, args, signal) => {
    const {peers} = parsePool(await xml(context, ['pool', 'list'], signal), context.host);
    const connected = peers.filter((peer) => peer.connected).length;
    const saw = peers.map((peer) => `${peer.hostname} ${peer.connected ? 'connected' : 'disconnected'}`).join(', ');
    return holds(connected === peers.length && connected >= numberArg(args, 'count'), saw || t('no peers in the pool'));
  },

  /** volume */
  'gluster-volume-started': async (context, args, signal) => {
    const volume = await volumeNamed(context, textArg(args, 'volume'), signal);
    if (volume === undefined) return no(t('volume {volume} does not exist', {volume: textArg(args, 'volume')}));
    return holds(volume.started, `${volume.name} is ${volume.started ? 'started' : 'not started'}`);
  },

  /** volume, replica, bricks (`host:/path`) */
  'gluster-volume-shape': async (context, args, signal) => {
    const volume = await volumeNamed(context, textArg(args, 'volume'), signal);
    if (volume === undefined) return no(t('volume {volume} does not exist', {volume: textArg(args, 'volume')}));
    const same = [...volume.bricks].sort().join(' ') === [...listArg(args, 'bricks')].sort().join(' ');
    const saw = `${volume.type}, replica ${volume.replicaCount}: ${volume.bricks.join(' ')}`;
    return holds(same && volume.replicaCount === numberArg(args, 'replica'), saw);
  },

  /** volume, bricks: so many bricks, all with a living process. */
  'gluster-bricks-online': (context, args, signal) =>
    waitingForLock(async () => {
      const volume = textArg(args, 'volume');
      const {bricks} = parseVolumeStatus(await xml(context, ['volume', 'status', volume], signal), context.host);
      const down = [...bricks].filter(([, {online}]) => !online).map(([name]) => name);
      if (down.length > 0) return no(t('offline: {bricks}', {bricks: down.join(', ')}));
      return holds(bricks.size === numberArg(args, 'bricks'), t('{count} bricks are online', {count: bricks.size}));
    }),

  /** volume: nothing is left to heal, and every brick said so. */
  'gluster-heal-zero': (context, args, signal) => nothingToHeal(context, textArg(args, 'volume'), signal),

  /** volume, leaving: nobody waits for what the brick of that controller holds. One without a process gives nothing to anybody. */
  'gluster-brick-spare': async (context, args, signal) => {
    const host = textArg(args, 'leaving');
    const {exitCode} = await inspect({...context, host}, ['pgrep', '-x', 'glusterfsd'], signal);
    if (exitCode === 1) return yes(t('no brick process is running on {host}', {host}));
    return nothingToHeal(context, textArg(args, 'volume'), signal);
  },

  /** volume, path: this controller has received what it missed. A brick that is gone receives nothing until it is replaced. */
  'gluster-caught-up': async (context, args, signal) => {
    const path = textArg(args, 'path');
    const found = await presenceOf(context, path, signal);
    if (found === 'absent' || found === 'blank')
      return yes(t('{path} is missing or empty; run replace-brick --host {host}', {path, host: context.host}));
    return nothingToHeal(context, textArg(args, 'volume'), signal);
  },

  /**
   * path, others: the directory does not lie on the system's disk while those of the others lie on disks of their own. A disk that is
   * not mounted looks like an empty one; what is filled in its place fills the system's disk and is hidden by the next mount.
   */
  'gluster-brick-disk': async (context, args, signal) => {
    const path = textArg(args, 'path');
    const mountOf = async (host: HostName): Promise<string> => {
      const output = await inspect({...context, host}, ['sh', '-c', nearestMount, 'hpcha-brick-disk', path], signal);
      return output.exitCode === 0 ? output.stdout.trim() : '';
    };
    const own = await mountOf(context.host);
    if (own === '')
      return unknown(t('cannot determine the filesystem of {path} on {host}', {host: context.host, path}));
    if (own !== '/') return yes(`${path} is on ${own}`);
    const others = await Promise.all(listArg(args, 'others').map(async (host) => ({host, mount: await mountOf(host)})));
    const unresponsive = others.filter(({mount}) => mount === '').map(({host}) => host);
    if (others.some(({mount}) => mount === '/'))
      return yes(t('{path} is on the root filesystem, as on another controller', {path}));
    if (unresponsive.length > 0)
      return unknown(t('cannot determine the filesystem of {path} on {host}', {host: unresponsive.join(', '), path}));
    const there = others.map(({host, mount}) => `${host}: ${mount}`).join(', ');
    return no(
      t(
        '{path} would be on the root filesystem of {host}, but the other controllers use a separate disk ({others}). Mount the brick disk, then run this again',
        {path, host: context.host, others: there},
      ),
    );
  },

  /**
   * path: a forced start can be trusted with it. glusterd passes by a directory that is missing; an empty one it marks as a brick,
   * which then counts as a full copy and is never filled.
   */
  'gluster-brick-known': async (context, args, signal) => {
    const path = textArg(args, 'path');
    const found = await presenceOf(context, path, signal);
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

  /** path, volume: no volume has ever used the directory, and nothing lies in it. */
  'gluster-brick-unused': async (context, args, signal) => {
    const path = textArg(args, 'path');
    const output = await inspect(
      context,
      ['find', path, '-mindepth', '1', '-maxdepth', '1', '-print', '-quit'],
      signal,
    );
    if (output.exitCode !== 0 && !/No such file/.test(output.stderr))
      return unknown(output.stderr.trim().slice(0, 200));
    const found = output.stdout.trim();
    return found === '' ? yes(`${path} is empty`) : no(`${path} contains ${found}`);
  },
};

async function presenceOf(context: CheckContext, path: string, signal: AbortSignal): Promise<string> {
  return (await inspect(context, ['sh', '-c', status, 'hpcha-brick', path], signal)).stdout.trim();
}

function nothingToHeal(context: CheckContext, volume: string, signal: AbortSignal): Promise<CheckResult> {
  return waitingForLock(async () => {
    const words = ['volume', 'heal', volume, 'info', 'summary'];
    const bricks = [...parseHealSummary(await xml(context, words, signal), context.host)];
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

/** "Another transaction is in progress" says that somebody else asks too: neither yes nor no, ask again. */
async function waitingForLock(ask: () => Promise<CheckResult>): Promise<CheckResult> {
  try {
    return await ask();
  } catch (thrown) {
    if (isHpchaError(thrown) && thrown.code === 'locked') return unknown(thrown.what);
    throw thrown;
  }
}
