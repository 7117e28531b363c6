// The replica set of this controller's brick, read from glusterd's files so that glusterd need not run.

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
  const volfile = await readFile(`${directory}/trusted-${volume}.tcp-fuse.vol`, 'utf8');
  return parseReplicaSet(volfile, storedValue(own, 'brick-id') ?? '');
}

function storedValue(text: string, key: string): string | undefined {
  return new RegExp(`^${key}=(.*)$`, 'm').exec(text)?.[1];
}

export function parseReplicaSet(volfile: string, ownId: string): ReplicaSet | null {
  const sections = volfile.match(/^volume [\s\S]*?^end-volume$/gm) ?? [];
  const membersOf = (section: string): readonly string[] => setting(section, 'subvolumes')?.split(' ') ?? [];
  const set = sections.find((each) => setting(each, 'type') === 'cluster/replicate' && membersOf(each).includes(ownId));
  if (set === undefined) return null;
  const hasArbiter = setting(set, 'option arbiter-count') === '1';
  const bricks = membersOf(set).map((id, index, all): Brick => {
    const section = sections.find((each) => setting(each, 'volume') === id) ?? '';
    const [host, path] = [setting(section, 'option remote-host'), setting(section, 'option remote-subvolume')];
    if (host === undefined || path === undefined) throw new Error(`the volfile does not describe the brick ${id}`);
    return {id, host, path, isArbiter: hasArbiter && index === all.length - 1, volfile: `${section}\n`};
  });
  const own = bricks.find(({id}) => id === ownId);
  return own === undefined ? null : {bricks, own};
}

function setting(section: string, name: string): string | undefined {
  return new RegExp(`^ *${name} (.+)$`, 'm').exec(section)?.[1]?.trim();
}
