// The replica sets of the volume, read from glusterd's files so that glusterd need not run.

import {readdir, readFile} from 'node:fs/promises';

export type Brick = {
  /** Its name in the volfile, which is also the end of the extended attribute that accuses it. */
  readonly id: string;
  readonly host: string;
  readonly path: string;
  /** An arbiter has names and attributes, but no content. */
  readonly isArbiter: boolean;
  /** A volfile that connects to this brick alone. It contains a password. */
  readonly volfile: string;
  /** More options for the client that mounts this volfile. */
  readonly clientOptions?: readonly string[];
};

export type ReplicaSet = {readonly bricks: readonly Brick[]; readonly own: Brick};

const store = '/var/lib/glusterd';

/** Returns null if this controller has no brick in a replica set of the volume. */
export async function readReplicaSet(volume: string): Promise<ReplicaSet | null> {
  const directory = `${store}/vols/${volume}`;
  const uuid = storedValue(await readFile(`${store}/glusterd.info`, 'utf8'), 'UUID');
  const names = await readdir(`${directory}/bricks`);
  const records = await Promise.all(names.map((name) => readFile(`${directory}/bricks/${name}`, 'utf8')));
  const own = records.find((record) => storedValue(record, 'uuid') === uuid);
  if (own === undefined) return null;
  return setOf(await readReplicaSets(volume), storedValue(own, 'brick-id') ?? '');
}

export async function readReplicaSets(volume: string): Promise<readonly (readonly Brick[])[]> {
  return parseReplicaSets(await readFile(`${store}/vols/${volume}/trusted-${volume}.tcp-fuse.vol`, 'utf8'));
}

export function setOf(sets: readonly (readonly Brick[])[], ownId: string): ReplicaSet | null {
  return sets.flatMap((bricks) => bricks.filter(({id}) => id === ownId).map((own) => ({bricks, own})))[0] ?? null;
}

export function storedValue(text: string, key: string): string | undefined {
  return new RegExp(`^${key}=(.*)$`, 'm').exec(text)?.[1];
}

export function parseReplicaSets(volfile: string): readonly (readonly Brick[])[] {
  const sections = volfile.match(/^volume [\s\S]*?^end-volume$/gm) ?? [];
  const bricksOf = (set: string): readonly Brick[] => {
    const hasArbiter = setting(set, 'option arbiter-count') === '1';
    return (setting(set, 'subvolumes')?.split(' ') ?? []).map((id, index, all): Brick => {
      const section = sections.find((each) => setting(each, 'volume') === id) ?? '';
      const [host, path] = [setting(section, 'option remote-host'), setting(section, 'option remote-subvolume')];
      if (host === undefined || path === undefined) throw new Error(`the volfile does not describe the brick ${id}`);
      return {id, host, path, isArbiter: hasArbiter && index === all.length - 1, volfile: `${section}\n`};
    });
  };
  return sections.filter((each) => setting(each, 'type') === 'cluster/replicate').map(bricksOf);
}

function setting(section: string, name: string): string | undefined {
  return new RegExp(`^ *${name} (.+)$`, 'm').exec(section)?.[1]?.trim();
}
