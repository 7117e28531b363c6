// Records on the other bricks that a brick which lost power needs a heal of every entry that may be damaged.

import type {Attributes} from './attributes.ts';
import {isSuspect, kindsToAccuse, nothingPending, type Pending} from './decide.ts';
import {addToIndex} from './heal-index.ts';
import {type Copy, type Entry, inBatches, isDirectory, isFile, walk} from './walk.ts';

export type Marking = {
  /** The directory of the brick, which must not be running. */
  readonly own: Copy;
  readonly peers: readonly Copy[];
  readonly flushedAt: number;
  readonly attributes: Attributes;
};

/** Returns the number of entries that were marked. Clients read none of them from the brick until it is healed. */
export async function markSuspects(marking: Marking): Promise<number> {
  const copies = [marking.own, ...marking.peers];
  const bricks = copies.map(({brick}) => brick);
  let count = 0;
  for await (const batch of inBatches(walk(copies), (entry) => isSuspect(entry, bricks, marking.flushedAt))) {
    count += await markAll(marking, 'file', await gfidsOf(marking, batch, isFile));
    count += await markAll(marking, 'directory', await gfidsOf(marking, batch, isDirectory));
  }
  return count;
}

/** Entries are marked by GFID, because a file may have another name on the peers by now. */
async function gfidsOf({own, peers, attributes}: Marking, entries: readonly Entry[], hasType: typeof isFile) {
  const found = await Promise.all(
    [own, ...peers].map((copy, index) => {
      const paths = entries.filter(({versions}) => hasType(versions[index])).map(({path}) => path);
      return attributes.gfids(copy, paths);
    }),
  );
  return [...new Set(found.flatMap((byPath) => [...byPath.values()]))];
}

async function markAll({own, peers, attributes}: Marking, type: 'file' | 'directory', gfids: readonly string[]) {
  const [onOwn, ...onPeers] = await Promise.all([own, ...peers].map((copy) => attributes.accusations(copy, gfids)));
  const marks = gfids.flatMap((gfid) => {
    const records = onPeers.map((byGfid) => byGfid.get(gfid));
    const holders = peers.filter((_peer, index) => records[index] !== undefined).map(({brick}) => brick);
    const kinds = kindsToAccuse(type, holders, [onOwn?.get(gfid), ...records]);
    return kinds.length === 0 ? [] : [{gfid, kinds}];
  });
  // The index comes first. An accusation that no index lists would never be healed.
  await addToIndex(
    own.root,
    marks.map(({gfid}) => gfid),
  );
  await Promise.all(
    peers.map((peer, index) => {
      const changes = marks.flatMap(({gfid, kinds}): (readonly [string, Pending])[] => {
        const before = onPeers[index]?.get(gfid)?.get(own.brick.id) ?? nothingPending;
        const missing = kinds.filter((kind) => before[kind] === 0);
        const after = {...before, ...Object.fromEntries(missing.map((kind) => [kind, 1]))};
        return missing.length === 0 ? [] : [[gfid, after]];
      });
      return attributes.accuse(peer, own.brick.id, new Map(changes));
    }),
  );
  return marks.length;
}
