// A run's meta.json says who started what and when, in which process, and with which result. Runs can be listed without
// reading their logs.

import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import * as z from 'zod';
import {HpchaError} from '../../../base/core/error.ts';
import {jsonOrUndefined, storedJson} from '../../../base/core/json.ts';
import {isText, type Text} from '../../../base/core/message.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {t} from '../../../base/text/phrases.ts';
import {parseAnyStored} from '../../../base/text/stored.ts';
import {removeRun, runDirectory, runIds} from './run-directory.ts';

/** Older finished runs are deleted. */
export const retainedRuns = 50;

const metaSchema = z.object({
  runId: z.string(),
  cluster: z.string(),
  action: z.string(),
  title: z.custom<Text>(isText),
  user: z.string(),
  console: z.string(),
  reason: z.string().optional(),
  planHash: z.string(),
  startedAt: z.number(),
  pid: z.int(),
  /** The process's start time in clock ticks since boot. A PID can be reused, but not together with this value. */
  pidStart: z.string(),
  endedAt: z.number().optional(),
  result: z.enum(['done', 'failed', 'unknown', 'cancelled']).optional(),
});

export type RunMeta = z.output<typeof metaSchema>;

/** `gone` means that the Runner died without recording a result. */
export type RunState = 'running' | 'ended' | 'gone';

export async function writeMeta(state: string, meta: RunMeta): Promise<void> {
  const path = join(runDirectory(state, meta.runId), 'meta.json');
  await writeDurably(path, `${storedJson(meta)}\n`);
}

/**
 * Returns null if the run does not exist, its Runner has not written the file yet, or the file is damaged (see
 * `damagedRuns`).
 */
export async function readMeta(state: string, runId: string): Promise<RunMeta | null> {
  const meta = await loadMeta(state, runId);
  return meta === 'damaged' ? null : meta;
}

/** The directories of the runs that no list shows, because their meta.json cannot be parsed. */
export async function damagedRuns(state: string): Promise<readonly string[]> {
  const ids = await runIds(state);
  const metas = await Promise.all(ids.map((id) => loadMeta(state, id)));
  return ids.filter((_id, index) => metas[index] === 'damaged').map((id) => runDirectory(state, id));
}

async function loadMeta(state: string, runId: string): Promise<RunMeta | 'damaged' | null> {
  let text: string;
  try {
    text = await readFile(join(runDirectory(state, runId), 'meta.json'), 'utf8');
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return null;
    throw thrown;
  }
  return metaSchema.safeParse(jsonOrUndefined(text, parseAnyStored)).data ?? 'damaged';
}

export async function runState(meta: RunMeta): Promise<RunState> {
  if (meta.result !== undefined) return 'ended';
  return (await processStart(meta.pid)) === meta.pidStart ? 'running' : 'gone';
}

/** Field 22 of /proc/PID/stat (proc(5)), or null if the process does not exist. */
export async function processStart(pid: number): Promise<string | null> {
  try {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // A zombie has already exited and is only waiting to be reaped.
    return fields[0] === 'Z' ? null : (fields[19] ?? null);
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT' || systemCode(thrown) === 'ESRCH') return null;
    throw thrown;
  }
}

/** All runs with a readable meta.json, newest first. */
export async function listMetas(state: string): Promise<readonly RunMeta[]> {
  const metas = await Promise.all((await runIds(state)).map((id) => readMeta(state, id)));
  return metas.filter((meta) => meta !== null).sort((a, b) => b.startedAt - a.startedAt);
}

/** Finds a run by its ID or a unique prefix of it. Without an ID, it returns the newest run. */
export async function findRun(state: string, given: string | undefined): Promise<RunMeta> {
  const metas = await listMetas(state);
  const matching = given === undefined ? metas.slice(0, 1) : metas.filter(({runId}) => runId.startsWith(given));
  const [only, ...others] = matching;
  if (only !== undefined && others.length === 0) return only;
  const known = metas.slice(0, 5).map(({runId}) => runId);
  throw new HpchaError({
    code: 'usage',
    where: 'runs',
    what:
      given === undefined
        ? t('no runs have been recorded yet')
        : only === undefined
          ? t('no run ID starts with {run}', {run: given})
          : t('more than one run ID starts with {given}: {runs}', {
              given,
              runs: matching.map((m) => m.runId).join(', '),
            }),
    hint:
      known.length === 0
        ? t('a run log is stored on the host where the run was started')
        : `hpcha-tui runs list (newest: ${known.join(', ')})`,
  });
}

/** Deletes the finished runs that are older than the newest `retainedRuns`. */
export async function pruneRuns(state: string): Promise<void> {
  const ended: string[] = [];
  for (const meta of (await listMetas(state)).slice(retainedRuns)) {
    if ((await runState(meta)) !== 'running') ended.push(meta.runId);
  }
  for (const runId of ended) await removeRun(state, runId);
}
