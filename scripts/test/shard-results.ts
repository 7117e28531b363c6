// The latest result of each shard of the long suite on this machine. The suite takes hours, so it can be run in several
// sittings. The results stay out of git.

import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {dirname} from 'node:path';
import * as z from 'zod';
import {type Shard, targetMinutes} from './shards.ts';

const resultsPath = '.cache/long-results.json';

const resultSchema = z.strictObject({
  /** `unsteady` means that the shard passed only at the second try. */
  outcome: z.enum(['passed', 'unsteady', 'failed']),
  minutes: z.int().nonnegative(),
  finishedAt: z.iso.datetime(),
  /** The commit that was tested, as `git describe` names it. */
  commit: z.string(),
});

export type ShardResult = z.infer<typeof resultSchema>;
export type ShardResults = Readonly<Record<string, ShardResult>>;

export function readResults(file = resultsPath): ShardResults {
  if (!existsSync(file)) return {};
  return z.record(z.string(), resultSchema).parse(JSON.parse(readFileSync(file, 'utf8')));
}

export function recordResult(name: string, result: ShardResult, file = resultsPath): void {
  const entries = Object.entries({...readResults(file), [name]: result}).sort(([a], [b]) => (a < b ? -1 : 1));
  mkdirSync(dirname(file), {recursive: true});
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** These variables select another lab, release or set of cases, so the result says nothing about the shard itself. */
export function overridingVariables(env: NodeJS.ProcessEnv): readonly string[] {
  return Object.keys(env).filter((name) => /^HPCHA_(TEST_|CHAOS_|HEALTHY_|KEEP_LAB$)/.test(name));
}

/** The shards that have not passed. Known failures come first, and then the shards without a result. */
export function remainingShards(shards: readonly Shard[], results: ShardResults): readonly Shard[] {
  const hasResult = ({name}: Shard): number => Number(name in results);
  return shards.filter(({name}) => results[name]?.outcome !== 'passed').sort((a, b) => hasResult(b) - hasResult(a));
}

/** A shard that failed may have ended early, so its time predicts nothing. */
export function expectedMinutes({name, minutes}: Shard, results: ShardResults): number {
  const result = results[name];
  return result?.outcome === 'passed' ? result.minutes : minutes;
}

export function resultLine(name: string, {outcome, minutes}: ShardResult): string {
  const excess = minutes > targetMinutes ? `, over the target of ${targetMinutes} min` : '';
  return `shard ${name}: ${outcome === 'passed' ? outcome : outcome.toUpperCase()} in ${minutes} min${excess}`;
}

export function resultsReport(shards: readonly Shard[], results: ShardResults): string {
  const lines = shards.map(({name}) => {
    const result = results[name];
    if (result === undefined) return `shard ${name}: no result`;
    return `${resultLine(name, result)} (${result.finishedAt.slice(0, 10)}, ${result.commit})`;
  });
  const passed = shards.length - remainingShards(shards, results).length;
  return `${lines.join('\n')}\n${passed} of ${shards.length} shards have passed.\n`;
}
