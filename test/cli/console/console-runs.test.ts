// The runs of all clusters are stored on the same host, but a console may act only on those of its own cluster.

import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import type {HpchaError} from '../../../src/base/core/error.ts';
import type {RunEvent} from '../../../src/base/core/run-event.ts';
import {cancelRequestedBy} from '../../../src/engine/runner/record/cancel-request.ts';
import {makeRunDirectory, stateDirectory} from '../../../src/engine/runner/record/run-directory.ts';
import {processStart, writeMeta} from '../../../src/engine/runner/record/run-meta.ts';
import {attachRun, cancelRun, listRuns} from '../../../src/terminal/cli/console/cluster-runs.ts';
import {buildPlan} from '../../state/builders/state.ts';

let env: {readonly XDG_STATE_HOME: string};

beforeEach(async () => {
  env = {XDG_STATE_HOME: await mkdtemp(join(tmpdir(), 'hpcha-console-runs-'))};
});

afterEach(async () => {
  await rm(env.XDG_STATE_HOME, {recursive: true, force: true});
});

/** A running run of the given cluster. */
async function makeRun(runId: string, cluster: string): Promise<void> {
  const state = stateDirectory(env);
  const directory = await makeRunDirectory(state, runId);
  const [pid, planHash, at] = [process.pid, 'h', 1];
  const pidStart = (await processStart(pid)) ?? '';
  const who = {user: 'alice', console: 'admin'};
  await writeMeta(state, {runId, cluster, action: 'start', title: 't', ...who, planHash, startedAt: at, pid, pidStart});
  const plan = buildPlan();
  const started: RunEvent = {type: 'run-started', at, seq: 0, runId, cluster, actor: who, planHash, plan, pid};
  await writeFile(join(directory, 'journal.jsonl'), `${JSON.stringify(started)}\n`);
}

/** The first event or error after attaching to the run. */
function firstWord(runId: string, cluster: string): Promise<RunEvent | HpchaError> {
  return new Promise((resolve) => {
    const stop = attachRun(runId, {cluster, env}, heard, heard);
    function heard(word: RunEvent | HpchaError): void {
      stop();
      resolve(word);
    }
  });
}

describe('the runs of a cluster', () => {
  it('can be followed and cancelled from its own console', async () => {
    await makeRun('7f3a', 'north');
    expect(await firstWord('7f3a', 'north')).toMatchObject({type: 'run-started', cluster: 'north'});
    await cancelRun('7f3a', {cluster: 'north', env});
    expect(await cancelRequestedBy(stateDirectory(env), '7f3a')).not.toBeNull();
  });

  it('cannot be shown or cancelled from the console of another cluster', async () => {
    await makeRun('7f3a', 'north');
    const what = 'run 7f3a belongs to the cluster north';
    expect(await listRuns({cluster: 'south', env})).toEqual([]);
    expect(await firstWord('7f3a', 'south')).toMatchObject({what});
    await expect(cancelRun('7f3a', {cluster: 'south', env})).rejects.toMatchObject({what});
    expect(await cancelRequestedBy(stateDirectory(env), '7f3a')).toBeNull();
  });
});
