// The command line of `npm test` and `npm run test:long`.

import {parseArgs} from 'node:util';
import {allShards, type Shard, shardsNamed} from './shards.ts';

export type TestOptions = {
  readonly long: boolean;
  /** The parts of the suite to run. It is empty for all parts. */
  readonly only: readonly string[];
  readonly shards: readonly Shard[];
  /** Whether an option limits the run to some of the shards. */
  readonly isPartial: boolean;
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
    },
  });
  const {only, shard: names, list, results, remaining} = values;
  const unknownWord = positionals.find((word) => word !== 'long');
  if (unknownWord !== undefined) throw new Error(`Unexpected argument "${unknownWord}". Use --only= or --shard=.`);
  const unknownShard = names.find((name) => shardsNamed(name).length === 0);
  if (unknownShard !== undefined)
    throw new Error(`There is no shard "${unknownShard}". Run npm run test:long -- --list to see the names.`);
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (!(minutes > 0)) throw new Error(`--minutes needs a positive number, not "${values.minutes}".`);
  const shards = names.length === 0 ? allShards() : names.flatMap(shardsNamed);
  const isPartial = names.length > 0 || remaining || values.minutes !== undefined;
  return {long: positionals.length > 0, only, shards, isPartial, list, results, remaining, minutes};
}
