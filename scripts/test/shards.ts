// The shards of the long suite. They can run in any order and on different machines.

import {globSync, readFileSync} from 'node:fs';
import {type Coverage, coverage} from './coverage.ts';

export type Shard = Omit<Coverage, 'parts'> & {
  readonly name: string;
  readonly project: string;
  /** The test file, or the directory of the test files. */
  readonly files: readonly string[];
  readonly env: NodeJS.ProcessEnv;
};

/** Each of these projects is one shard. */
export const longProjects: readonly string[] = ['machines', 'faults', 'operations', 'deadlines', 'lifecycle'];

export const targetMinutes = 30;

export function allShards(): readonly Shard[] {
  return Object.entries(coverage).flatMap(([name, {parts, ...declared}]): readonly Shard[] => {
    if (longProjects.includes(name)) return [{...declared, name, project: name, files: [`test/lab/${name}/`], env: {}}];
    const whole: Shard = {...declared, name, project: 'long', files: [`test/long/${name}.test.ts`], env: {}};
    if (parts === undefined) return [whole];
    return Array.from({length: parts}, (_, index) => ({
      ...whole,
      name: `${name}:${index + 1}`,
      env: {HPCHA_TEST_PART: `${index + 1}/${parts}`},
    }));
  });
}

/** The name of a divided file selects all of its parts. */
export function shardsNamed(wanted: string): readonly Shard[] {
  return allShards().filter(({name}) => name === wanted || name.startsWith(`${wanted}:`));
}

/** Whether its tests call for the usual deployed cluster, and for no other lab. */
export function usesSharedLab({files}: Shard): boolean {
  const paths = files.flatMap((path) => (path.endsWith('/') ? globSync(`${path}*.test.ts`) : [path]));
  const text = paths.map((path) => readFileSync(path, 'utf8')).join('\n');
  return /\b(deployedLab|prepareChaosLab)\b/.test(text) && !/\bownLab\b/.test(text);
}
