// Runs consecutive seeds of a simulation in a thread of their own (test/simulation/worker.ts).

import {once} from 'node:events';
import {Worker} from 'node:worker_threads';

export const simulationsDirectory = new URL('../../test/simulation/', import.meta.url);

export type Batch = {
  /** A directory in `simulationsDirectory`. */
  readonly name: string;
  readonly firstSeed: number;
  readonly count: number;
  /** No seed is begun after this time, in milliseconds since 1970. */
  readonly untilMs?: number;
  /** The text of a failure starts with the log of its shrunk schedule. */
  readonly isTraced?: boolean;
  /** Changes of the source code that only this thread sees. `from` must occur exactly once in the file. */
  readonly edits?: readonly {readonly file: string; readonly from: string; readonly to: string}[];
};

export type BatchResult = {
  readonly passed: number;
  readonly failure: {
    readonly seed: number;
    readonly guarantee: string;
    readonly steps: readonly unknown[];
    readonly text: string;
  } | null;
};

export async function runInThread(batch: Batch): Promise<BatchResult> {
  const worker = new Worker(new URL('worker.ts', simulationsDirectory), {
    workerData: {untilMs: Number.POSITIVE_INFINITY, ...batch},
    execArgv: [],
    // Nearly all objects of a simulation die young.
    resourceLimits: {maxYoungGenerationSizeMb: 192},
  });
  const [result] = await once(worker, 'message');
  await worker.terminate();
  return result;
}
