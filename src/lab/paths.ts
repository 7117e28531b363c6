// Where a lab's files lie on the host, whether they are there, and locks on them.

import {spawn} from 'node:child_process';
import {mkdir, stat} from 'node:fs/promises';
import {dirname, join, resolve} from 'node:path';
import {HpchaError} from '../core/error.ts';

/** Host-wide, because bridges, namespaces and subnets belong to the host and not to one lab directory. */
export const HOST_LOCK = '/run/lock/hpcha-lab.lock';

/** All paths of one lab directory. */
export type LabRoot = {
  readonly dir: string;
  readonly base: string;
  readonly repo: string;
  /** Packages that bases were made of, by release. */
  readonly debs: string;
  readonly labs: string;
  readonly buildLock: string;
};

/** All paths of one lab. */
export type LabPaths = {
  readonly root: LabRoot;
  readonly dir: string;
  readonly state: string;
  readonly lock: string;
  readonly config: string;
  readonly key: string;
  readonly knownHosts: string;
  readonly operatorPassword: string;
  readonly machines: string;
  readonly saves: string;
};

/**
 * The lab directory: $HPCHA_LAB_DIR or /var/lib/hpcha-lab.
 * A path with a comma or colon is refused, because overlayfs splits its options there.
 */
export function labRoot(env: Readonly<Record<string, string | undefined>>): LabRoot {
  const given = env['HPCHA_LAB_DIR'];
  const dir = resolve(given === undefined || given === '' ? '/var/lib/hpcha-lab' : given);
  if (/[,:\\\s]/.test(dir)) {
    throw new HpchaError({
      code: 'usage',
      where: 'HPCHA_LAB_DIR',
      what: `"${dir}" holds a comma, colon, backslash or space, which overlay mounts cannot take`,
      hint: 'choose a plain path, for example HPCHA_LAB_DIR=/srv/hpcha-lab',
    });
  }
  return {
    dir,
    base: join(dir, 'base'),
    repo: join(dir, 'repo'),
    debs: join(dir, 'debs'),
    labs: join(dir, 'labs'),
    buildLock: join(dir, 'build.lock'),
  };
}

/** Paths of the lab `name` (already validated by `assertLabName`). */
export function labPaths(root: LabRoot, name: string): LabPaths {
  const dir = join(root.labs, name);
  return {
    root,
    dir,
    state: join(dir, 'state.json'),
    lock: join(dir, 'lock'),
    config: join(dir, 'my_multihead_cluster.yaml'),
    key: join(dir, 'id_ed25519'),
    knownHosts: join(dir, 'known_hosts'),
    operatorPassword: join(dir, 'operator2.password'),
    machines: join(dir, 'machines'),
    saves: join(dir, 'saves'),
  };
}

// Files of the host: whether one is there, and locks on them.

// Locks that cannot be left behind: flock(1) holds the file while our pipe to it is open, and the kernel closes that pipe with us.

const WAIT_SECONDS = 120;

/**
 * Runs `work` while holding an exclusive lock on `file`. Waits up to two minutes for another holder, then throws `locked`.
 * The holder is a session of its own, so that Ctrl-C at the terminal does not free the lock while we still clean up.
 */
export async function withLock<T>(
  file: string,
  work: () => Promise<T>,
  waitSeconds: number = WAIT_SECONDS,
): Promise<T> {
  await mkdir(dirname(file), {recursive: true});
  const holder = spawn(
    'flock',
    ['--exclusive', '--wait', String(waitSeconds), file, 'sh', '-c', 'echo held; exec cat'],
    {
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
    },
  );
  const ended = new Promise<void>((resolve) => holder.once('close', () => resolve()));
  try {
    await new Promise<void>((resolve, reject) => {
      holder.stdout.once('data', () => resolve());
      holder.once('error', reject);
      holder.once('exit', () => reject(busy(file, waitSeconds)));
    });
    return await work();
  } finally {
    holder.stdin.end();
    await ended;
  }
}

function busy(file: string, waitSeconds: number): HpchaError {
  return new HpchaError({
    code: 'locked',
    where: file,
    what: `another lab command held the lock for more than ${waitSeconds} s`,
    hint: `see who holds it: fuser -v ${file}`,
  });
}

// Tells "it is not there" from every other error of the file system or of kill(2).

/** ENOENT, ENODEV (a cgroup file whose group has gone) and ESRCH mean that what we look for no longer exists. */
export function isMissing(error: unknown): boolean {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  return code === 'ENOENT' || code === 'ENODEV' || code === 'ESRCH';
}

export async function fileExists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    (error: unknown) => {
      if (isMissing(error)) return false;
      throw error;
    },
  );
}
