// The latest result of each shard of the long suite. The suite takes many hours, so it is run in several sittings, and
// this file records which shards are still to be run.

import {execFileSync} from 'node:child_process';
import {hash} from 'node:crypto';
import {existsSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import * as z from 'zod';
import {type Shard, targetMinutes} from './shards.ts';

export const resultsPath = 'test/long/results.json';

const resultSchema = z.strictObject({
  /** `unsteady` means that the shard passed only at the second try. */
  outcome: z.enum(['passed', 'unsteady', 'failed']),
  minutes: z.int().nonnegative(),
  finishedAt: z.iso.datetime(),
  /** The digest of the sources that were tested. */
  sources: z.string(),
});

export type ShardResult = z.infer<typeof resultSchema>;
export type ShardResults = Readonly<Record<string, ShardResult>>;

export function readResults(file = resultsPath): ShardResults {
  return z.record(z.string(), resultSchema).parse(JSON.parse(readFileSync(file, 'utf8')));
}

export function recordResult(name: string, result: ShardResult, file = resultsPath): void {
  const entries = Object.entries({...readResults(file), [name]: result}).sort(([a], [b]) => (a < b ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** Some shards run the examples of these pages. */
const testedPages = ['docs/configure/apps.md', 'docs/install/packages.md'];

/** A digest includes its shard's own entry instead of the whole list, so dividing one shard outdates no other. */
const listOfShards = 'scripts/test/shards.ts';

function affectsShards(file: string): boolean {
  const isManual = file.startsWith('docs/') || file.endsWith('.md');
  return isManual ? testedPages.includes(file) : !['', resultsPath, listOfShards].includes(file);
}

/** Nothing imports a test file, so it affects only the shard that runs it. */
function isForeignTest(file: string, {files}: Shard): boolean {
  return /\.test\.tsx?$/.test(file) && !files.some((own) => file.startsWith(own));
}

/** Returns the digest of everything that can affect the shard. */
export type SourcesDigest = (shard: Shard) => string;

/**
 * Reads a checkout, including what is not committed. A commit ID would not identify the sources, because committing the
 * results or editing the manual changes it.
 */
export function readSources(checkout = '.'): SourcesDigest {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const files = execFileSync('git', args, {cwd: checkout, encoding: 'utf8'})
    .split('\0')
    .filter((file) => affectsShards(file) && existsSync(join(checkout, file)))
    .sort()
    .map((file) => ({file, digest: hash('sha256', readFileSync(join(checkout, file)))}));
  return (shard) =>
    hash('sha256', JSON.stringify([shard, files.filter(({file}) => !isForeignTest(file, shard))])).slice(0, 12);
}

/** These variables select another lab, release or set of cases, so the result says nothing about the shard itself. */
export function overridingVariables(env: NodeJS.ProcessEnv): readonly string[] {
  return Object.keys(env).filter((name) => /^HPCHA_(TEST_|CHAOS_|HEALTHY_|KEEP_LAB$)/.test(name));
}

/**
 * The shards that have not passed with these sources. Those that are most likely to fail come first, because a fix
 * changes the sources: known failures, then shards without a result, then the oldest results.
 */
export function remainingShards(
  shards: readonly Shard[],
  results: ShardResults,
  sources: SourcesDigest,
): readonly Shard[] {
  const urgency = ({name}: Shard): number => {
    const result = results[name];
    if (result === undefined) return 0;
    return result.outcome === 'passed' ? Date.parse(result.finishedAt) : -1;
  };
  const hasPassed = (shard: Shard): boolean => {
    const result = results[shard.name];
    return result?.outcome === 'passed' && result.sources === sources(shard);
  };
  return shards.filter((shard) => !hasPassed(shard)).sort((a, b) => urgency(a) - urgency(b));
}

/** A shard that failed may have ended early, so its time predicts nothing. */
export function expectedMinutes(result: ShardResult | undefined): number {
  return result?.outcome === 'passed' ? result.minutes : targetMinutes;
}

export function resultLine(name: string, {outcome, minutes}: ShardResult): string {
  const excess = minutes > targetMinutes ? `, over the target of ${targetMinutes} min` : '';
  return `shard ${name}: ${outcome === 'passed' ? outcome : outcome.toUpperCase()} in ${minutes} min${excess}`;
}

export function resultsReport(shards: readonly Shard[], results: ShardResults, sources: SourcesDigest): string {
  const lines = shards.map((shard) => {
    const {name} = shard;
    const result = results[name];
    if (result === undefined) return `shard ${name}: no result`;
    const tested = result.sources === sources(shard) ? 'these sources' : 'other sources';
    return `${resultLine(name, result)} (${result.finishedAt.slice(0, 10)}, ${tested})`;
  });
  const passed = shards.length - remainingShards(shards, results, sources).length;
  return `${lines.join('\n')}\n${passed} of ${shards.length} shards have passed with these sources.\n`;
}
