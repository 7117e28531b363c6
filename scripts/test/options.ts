// The command line of `npm test`, `npm run test:long` and `npm run test:changed`.

import {parseArgs} from 'node:util';
import {allShards, type Shard, shardsNamed, targetMinutes} from './shards.ts';

export type TestOptions = {
  readonly long: boolean;
  /** Whether `npm test` goes on with the shards that the change reaches. */
  readonly withChanged: boolean;
  /** The parts of the suite to run. It is empty for all parts. */
  readonly only: readonly string[];
  readonly shards: readonly Shard[];
  /** Whether an option limits the run to some of the shards. */
  readonly isPartial: boolean;
  /** Whether the shards are those that the change reaches, and the commit from which the change counts. */
  readonly changed: boolean;
  readonly since: string | undefined;
  /** Whether the run takes only one shard of each rotation. */
  readonly rotates: boolean;
  readonly list: boolean;
  readonly results: boolean;
  readonly remaining: boolean;
  /** A shard is started only if it is expected to finish within this time from the start of the run. */
  readonly minutes: number;
};

/** Throws an error with a message for the user. */
export function parseTestOptions(args: readonly string[]): TestOptions {
  const {values, positionals} = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      only: {type: 'string', multiple: true, default: []},
      shard: {type: 'string', multiple: true, default: []},
      list: {type: 'boolean', default: false},
      results: {type: 'boolean', default: false},
      remaining: {type: 'boolean', default: false},
      minutes: {type: 'string'},
      since: {type: 'string'},
      'with-changed': {type: 'boolean', default: false},
      all: {type: 'boolean', default: false},
    },
  });
  const {only, shard: names, list, results, remaining, since, all, 'with-changed': withChanged} = values;
  const changed = positionals.includes('changed') || withChanged;
  if (since !== undefined && !changed) throw new Error('--since is an option of npm run test:changed.');
  const unknownWord = positionals.find((word) => word !== 'long' && word !== 'changed');
  if (unknownWord !== undefined) throw new Error(`Unexpected argument "${unknownWord}". Use --only= or --shard=.`);
  const unknownShard = names.find((name) => shardsNamed(name).length === 0);
  if (unknownShard !== undefined)
    throw new Error(`There is no shard "${unknownShard}". Run npm run test:long -- --list --all to see the names.`);
  const minutes = Number(values.minutes ?? (changed ? targetMinutes : Number.POSITIVE_INFINITY));
  if (!(minutes > 0)) throw new Error(`--minutes needs a positive number, not "${values.minutes}".`);
  const shards = names.length === 0 ? allShards() : names.flatMap(shardsNamed);
  const isPartial = names.length > 0 || remaining || changed || values.minutes !== undefined;
  const rotates = names.length === 0 && !remaining && !changed && !all;
  return {
    long: positionals.length > 0,
    withChanged,
    only,
    shards,
    isPartial,
    changed,
    since,
    rotates,
    list,
    results,
    remaining,
    minutes,
  };
}
