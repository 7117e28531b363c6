// Three directories as bricks. A path stands for its GFID, and the accusations are kept in memory.

import {existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {onTestFinished} from 'vitest';
import type {Attributes} from '../../src/controller/bricks/attributes.ts';
import type {Pending} from '../../src/controller/bricks/decide.ts';
import type {Brick} from '../../src/controller/bricks/replica-set.ts';
import type {Copy} from '../../src/controller/bricks/walk.ts';

export function brick(id: string, isArbiter = false): Brick {
  return {id, host: id, path: '/brick', isArbiter, volfile: ''};
}

export const gfidOf = (path: string): string => `gfid${path.replaceAll('/', ':')}`;
const pathOf = (gfid: string): string => gfid.slice('gfid'.length).replaceAll(':', '/');

export function threeBricks({arbiter = false} = {}) {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-bricks-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const copy = (id: string): Copy => {
    mkdirSync(join(directory, id));
    return {brick: brick(id, arbiter && id === 'c'), root: join(directory, id)};
  };
  const copies = [copy('a'), copy('b'), copy('c')] as const;
  const recorded: {by: string; accused: string; gfid: string; pending: Pending}[] = [];
  const attributes: Attributes = {
    gfids: async ({root}, paths) =>
      new Map(paths.filter((path) => existsSync(root + path)).map((path) => [path, gfidOf(path)])),
    accusations: async ({root, brick: {id}}, gfids) =>
      new Map(
        gfids
          .filter((gfid) => existsSync(root + pathOf(gfid)))
          .map((gfid) => {
            const own = recorded.filter((each) => each.by === id && each.gfid === gfid);
            return [gfid, new Map(own.map(({accused, pending}) => [accused, pending]))];
          }),
      ),
    accuse: async ({brick: {id}}, accused, byGfid) => {
      recorded.push(...[...byGfid].map(([gfid, pending]) => ({by: id, accused, gfid, pending})));
    },
  };
  return {
    copies,
    attributes,
    /** One content for each brick. `null` leaves the file out. */
    write(path: string, ...contents: readonly (string | null)[]): void {
      for (const [index, {root}] of copies.entries()) {
        mkdirSync(dirname(root + path), {recursive: true});
        const content = contents[index];
        if (typeof content === 'string') writeFileSync(root + path, content);
      }
    },
    accusations: (kind: keyof Pending): readonly string[] =>
      recorded
        .filter(({pending}) => pending[kind] > 0)
        .map(({by, accused, gfid}) => `${by}>${accused} ${pathOf(gfid)}`)
        .sort(),
  };
}
