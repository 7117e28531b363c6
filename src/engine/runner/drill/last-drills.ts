// Stores a summary of the latest drill of each kind in a small file. Every status check reads these summaries, because
// the full reports are too long and too many.

import {mkdir, readdir, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import * as z from 'zod';
import {earlierDrillFindings, type LastDrill} from '../../../base/core/drill/last-drill.ts';
import type {DrillReport} from '../../../base/core/drill/report.ts';
import {asFinding, type Finding} from '../../../base/core/finding.ts';
import {storedJson} from '../../../base/core/json.ts';
import {isText, type Text} from '../../../base/core/message.ts';
import {services} from '../../../base/core/service.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {parseAnyStored} from '../../../base/text/stored.ts';
import {stateDirectory} from '../record/run-directory.ts';

/** Enough for every kind of drill, including those of a later version. */
const maxSummaries = 64;

const lastDrillSchema = z.object({
  schema: z.literal(1),
  drill: z.string(),
  runId: z.string(),
  startedAt: z.string(),
  target: z.string(),
  findings: z.array(
    z.object({
      code: z.string(),
      level: z.enum(['critical', 'unknown', 'warning', 'info', 'ok']),
      where: z.string(),
      service: z.enum(services).optional(),
      params: z.record(z.string(), z.union([z.custom<Text>(isText), z.number()])),
    }),
  ),
});

/** An aborted drill has no complete measurement, so it does not replace the previous summary. */
export async function storeLastDrill(state: string, report: DrillReport): Promise<void> {
  if (report.result === 'aborted') return;
  const directory = summaryDirectory(state, report.cluster);
  await mkdir(directory, {recursive: true, mode: 0o700});
  const {drill, runId, startedAt, target} = report;
  const findings = report.findings.map(({code, level, where, service, params}) => ({
    ...{code, level, where, params},
    ...(service === undefined ? {} : {service}),
  }));
  const path = join(directory, `${encodeURIComponent(drill)}.json`);
  const text = storedJson({schema: 1, drill, runId, startedAt, target, findings});
  await writeDurably(path, `${text}\n`);
}

/** The summaries for one cluster. Unreadable files are skipped, so that they cannot make a status check fail. */
export async function readLastDrills(state: string, cluster: string): Promise<readonly LastDrill[]> {
  const directory = summaryDirectory(state, cluster);
  const names = await listSummaryFiles(directory);
  const read = await Promise.all(names.map((name) => readSummary(join(directory, name))));
  return read.filter((each) => each !== null);
}

function summaryDirectory(state: string, cluster: string): string {
  return join(state, 'drills', 'last', encodeURIComponent(cluster));
}

async function listSummaryFiles(directory: string): Promise<readonly string[]> {
  try {
    const names = await readdir(directory);
    return names.filter((name) => name.endsWith('.json')).slice(0, maxSummaries);
  } catch (thrown) {
    if (isFileError(thrown)) return [];
    throw thrown;
  }
}

async function readSummary(path: string): Promise<LastDrill | null> {
  try {
    const {findings, ...rest} = lastDrillSchema.parse(parseAnyStored(await readFile(path, 'utf8')));
    return {
      ...rest,
      findings: findings.map(({service, ...finding}) =>
        asFinding({...finding, ...(service === undefined ? {} : {service})}),
      ),
    };
  } catch (thrown) {
    if (isFileError(thrown) || thrown instanceof SyntaxError || thrown instanceof z.ZodError) return null;
    throw thrown;
  }
}

function isFileError(thrown: unknown): boolean {
  return systemCode(thrown) !== undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The findings of earlier drills. There are none if this host has no state directory, which a status check does not
 * need.
 */
export async function readEarlierDrills(cluster: string, env: Environment): Promise<readonly Finding[]> {
  if (env['XDG_STATE_HOME'] === undefined && env['HOME'] === undefined) return [];
  const last: readonly LastDrill[] = await readLastDrills(stateDirectory(env), cluster);
  return earlierDrillFindings(last);
}

/** How long the cached findings are used. A drill takes minutes, and rereading a few small files is cheap. */
const rereadMs = 10_000;

/** Caches the findings of earlier drills for a long-running console, and refreshes them in the background. */
export class EarlierDrills {
  readonly #read: () => Promise<readonly Finding[]>;
  readonly #failed: (thrown: unknown) => void;
  #findings: readonly Finding[] = [];
  #readAt = Number.NEGATIVE_INFINITY;

  constructor(read: () => Promise<readonly Finding[]>, failed: (thrown: unknown) => void) {
    this.#read = read;
    this.#failed = failed;
  }

  /** Never blocks. A refresh that is in progress shows in the next judgement. `now` is in milliseconds. */
  at(now: number): readonly Finding[] {
    if (now - this.#readAt >= rereadMs) {
      this.#readAt = now;
      this.#read().then((findings) => {
        this.#findings = findings;
      }, this.#failed);
    }
    return this.#findings;
  }
}
