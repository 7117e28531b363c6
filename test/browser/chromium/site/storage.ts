// The shared storage of the browser tests' site: folders of the test's people on this machine, with the owners that they have on a cluster.

import {chmodSync, chownSync, mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {accounts} from './people.ts';

export const filesOfMina: Readonly<Record<string, string>> = {
  'inputs/POSCAR': 'bulk silicon\n',
  'results/': '',
  '결과 요약.csv': 'T,E\n300,-1.2\n',
  'slurm-45.out': 'done\n'.repeat(400),
  'slurm-47.out': 'step 1 of 3\nstep 2 of 3\n',
  'train.sh': '#!/bin/bash\n',
};

export type Storage = {
  readonly mount: string;
  readonly home: (user: string) => string;
  /** Writes a file as its owner would, below their own folder; a name that ends with a slash is an empty folder. */
  readonly write: (user: string, name: string, content: string | Buffer) => void;
};

export function makeStorage(mount: string): Storage {
  mkdirSync(`${mount}/home`, {recursive: true});
  mkdirSync(`${mount}/shared`);
  for (const folder of [mount, `${mount}/home`]) chmodSync(folder, 0o755);
  chmodSync(`${mount}/shared`, 0o1777);
  const home = (user: string): string => `${mount}/home/${user}`;
  const own = (user: string, at: string): void => {
    const {uid = 0, gid = 0} = accounts[user] ?? {};
    chownSync(at, uid, gid);
  };
  for (const user of Object.keys(accounts)) {
    mkdirSync(home(user), {mode: 0o700});
    own(user, home(user));
  }
  const write: Storage['write'] = (user, name, content) => {
    const parts = name.split('/');
    for (let depth = 1; depth < parts.length; depth += 1) {
      const folder = path.join(home(user), ...parts.slice(0, depth));
      mkdirSync(folder, {recursive: true});
      own(user, folder);
    }
    if (name.endsWith('/')) return;
    const file = path.join(home(user), name);
    writeFileSync(file, content);
    own(user, file);
  };
  for (const [name, content] of Object.entries(filesOfMina)) write('mina', name, content);
  return {mount, home, write};
}
