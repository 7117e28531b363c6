// A view is a mount of one brick without replication. Through views, one controller reaches the copies of all bricks.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdir, readFile, statfs, writeFile} from 'node:fs/promises';
import {connect} from 'node:net';
import {glusterdPort} from '../../base/core/ports.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {retry} from '../../base/system/retry.ts';
import {runProcess} from '../../base/system/run-process.ts';
import type {Brick} from './replica-set.ts';
import type {Copy} from './walk.ts';

export type View = Copy & {close(): Promise<void>};

const connectMs = 2_000;
const mountMs = 20_000;

/** `refuses` means that the host is up and its glusterd is not. */
export async function glusterdState({host}: Brick): Promise<'listens' | 'refuses' | 'unreachable'> {
  const socket = connect({host, port: glusterdPort});
  try {
    await once(socket, 'connect', {signal: AbortSignal.timeout(connectMs)});
    return 'listens';
  } catch (thrown) {
    return thrown instanceof Error && 'code' in thrown && thrown.code === 'ECONNREFUSED' ? 'refuses' : 'unreachable';
  } finally {
    socket.destroy();
  }
}

/** statfs is never cached, so it succeeds only while the brick is connected. */
export function responds({root}: Pick<Copy, 'root'>): Promise<boolean> {
  return statfs(root).then(
    () => true,
    () => false,
  );
}

export async function isMounted(path: string): Promise<boolean> {
  return (await readFile('/proc/mounts', 'utf8')).includes(` ${path} fuse.glusterfs `);
}

/** A mount connects to a brick that has returned only at its next attempt, some seconds later. */
export async function isConnected(mount: string, {id}: Brick): Promise<boolean> {
  try {
    return /^connected = 1$/m.test(await readFile(`${mount}/.meta/graphs/active/${id}/private`, 'utf8'));
  } catch (thrown) {
    // The mount has lost its quorum, or its client has exited.
    if (systemCode(thrown) === 'ENOTCONN') return false;
    throw thrown;
  }
}

/** Runs `use` with views of those bricks that serve now. `name` keeps the views of concurrent programs apart. */
export async function withViews<T>(
  name: string,
  bricks: readonly Brick[],
  use: (views: readonly Copy[]) => Promise<T>,
): Promise<T> {
  const directory = `/run/hpcha/gluster-views/${name}`;
  await mkdir(directory, {recursive: true, mode: 0o700});
  const views = (await Promise.all(bricks.map((brick) => openView(brick, `${directory}/${brick.id}`)))).flat();
  return use(views).finally(() => Promise.all(views.map((view) => view.close())));
}

async function openView(brick: Brick, root: string): Promise<readonly View[]> {
  if ((await glusterdState(brick)) !== 'listens') return [];
  // A program that was killed may have left its view behind.
  await unmount(root);
  await mkdir(root, {recursive: true});
  await writeFile(`${root}.vol`, brick.volfile, {mode: 0o600});
  await writeFile(`${root}.log`, '');
  const options = ['--no-daemon', '--aux-gfid-mount', '--direct-io-mode=enable', '--log-level=ERROR'];
  options.push(...(brick.clientOptions ?? []));
  const client = spawn('glusterfs', [...options, `--log-file=${root}.log`, `--volfile=${root}.vol`, root], {
    stdio: 'ignore',
  });
  await once(client, 'spawn');
  const exited = once(client, 'exit');
  const close = async (): Promise<void> => {
    client.kill('SIGKILL');
    await exited;
    await unmount(root);
  };
  // Killing the client also releases a call that waits in its mount.
  const deadline = setTimeout(() => client.kill('SIGKILL'), mountMs);
  const until = (mounted: boolean): boolean => mounted || client.exitCode !== null || client.signalCode !== null;
  const serves = (await retry(() => isMounted(root), {until, pauseMs: 50})) && (await responds({root}));
  clearTimeout(deadline);
  if (serves) return [{brick, root, close}];
  await close();
  return [];
}

async function unmount(root: string): Promise<void> {
  if (await isMounted(root)) await runProcess(['umount', '--lazy', '--no-canonicalize', root], {reject: true});
}
