// The shards of the long suite. Each sets up its own lab, so they can run in any order and on different machines.

import {readdirSync} from 'node:fs';

export type Shard = {
  readonly name: string;
  readonly project: string;
  /** The test file, or the directory of the test files. */
  readonly files: readonly string[];
  readonly env: NodeJS.ProcessEnv;
};

/** Each of these projects is one shard. */
export const longProjects: readonly string[] = ['machines', 'faults', 'operations', 'deadlines'];

/** These files would take too long, so they divide their cases (test/long/support/parts.ts). */
const partCounts: Readonly<Record<string, number>> = {
  adopt: 2,
  'chaos-random': 5,
  'chaos-scenarios': 3,
  'chaos-site-storage': 3,
  drills: 8,
  variants: 2,
};

export const targetMinutes = 30;

export function allShards(): readonly Shard[] {
  const names = readdirSync('test/long').flatMap((file) => /^(.+)\.test\.ts$/.exec(file)?.slice(1) ?? []);
  return [
    ...longProjects.map((name) => ({name, project: name, files: [`test/lab/${name}/`], env: {}})),
    ...names.flatMap(shardsOfFile),
  ];
}

function shardsOfFile(name: string): readonly Shard[] {
  const whole: Shard = {name, project: 'long', files: [`test/long/${name}.test.ts`], env: {}};
  const count = partCounts[name];
  if (count === undefined) return [whole];
  return Array.from({length: count}, (_, index) => ({
    ...whole,
    name: `${name}:${index + 1}`,
    env: {HPCHA_TEST_PART: `${index + 1}/${count}`},
  }));
}

/** The name of a divided file selects all of its parts. */
export function shardsNamed(wanted: string): readonly Shard[] {
  return allShards().filter(({name}) => name === wanted || name.startsWith(`${wanted}:`));
}
