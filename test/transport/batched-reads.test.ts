// Reads requested at the same time share a batch, and none waits for another.

import {describe, expect, it} from 'vitest';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import {BatchedReads} from '../../src/engine/transport/batched-reads.ts';
import type {ReadOutcome} from '../../src/engine/transport/pending-read.ts';

const look = (name: string, timeoutMs = 1000): ReadCommand => ({name, argv: [name], privileged: false, timeoutMs});
const raw = (text: string): ReadOutcome => ({
  kind: 'raw',
  raw: {exitCode: 0, stdout: Buffer.from(text), stderr: Buffer.alloc(0), tookMs: 1, truncated: false},
});

function gathered() {
  const batches: {
    readonly looks: readonly ReadCommand[];
    readonly signal: AbortSignal;
    readonly answer: Map<string, (result: ReadOutcome) => void>;
  }[] = [];
  const looks = new BatchedReads('server1', (all, signal) => {
    const answer = new Map<string, (result: ReadOutcome) => void>();
    batches.push({looks: all, signal, answer});
    return {results: all.map((each) => new Promise<ReadOutcome>((resolve) => answer.set(each.name, resolve)))};
  });
  return {looks, batches};
}

const turn = () => new Promise((resolve) => setImmediate(resolve));

describe('batched reads', () => {
  it('two concurrent callers share a batch, and a duplicate command is sent once', async () => {
    const {looks, batches} = gathered();
    const signal = new AbortController().signal;
    const first = looks.submit([look('a'), look('b', 500)], signal);
    const second = looks.submit([look('b', 2000), look('c')], signal);
    await turn();
    expect(batches.map((batch) => batch.looks.map((each) => `${each.name} ${each.timeoutMs}`))).toEqual([
      ['a 1000', 'b 2000', 'c 1000'],
    ]);
    batches[0]?.answer.get('b')?.(raw('both'));
    expect(await first[1]).toEqual(raw('both'));
    expect(await second[0]).toEqual(raw('both'));
  });

  it('a result does not wait for the others in its batch', async () => {
    const {looks, batches} = gathered();
    const [hung, quick] = looks.submit([look('hung'), look('quick')], new AbortController().signal);
    await turn();
    batches[0]?.answer.get('quick')?.(raw('here'));
    expect(await quick).toEqual(raw('here'));
    expect(await Promise.race([hung, turn().then(() => 'still waiting')])).toBe('still waiting');
  });

  it('an aborted caller stops waiting immediately, and the batch is cancelled only when no caller is left', async () => {
    const {looks, batches} = gathered();
    const [one, other] = [new AbortController(), new AbortController()];
    const [mine] = looks.submit([look('a')], one.signal);
    const [theirs] = looks.submit([look('b')], other.signal);
    await turn();
    one.abort();
    expect(await mine).toMatchObject({kind: 'error', error: {code: 'cancelled'}});
    expect(batches[0]?.signal.aborted).toBe(false);
    other.abort();
    expect(await theirs).toMatchObject({kind: 'error', error: {code: 'cancelled'}});
    expect(batches[0]?.signal.aborted).toBe(true);
  });

  it('a command requested in a later turn gets its own batch', async () => {
    const {looks, batches} = gathered();
    looks.submit([look('a')], new AbortController().signal);
    await turn();
    looks.submit([look('a')], new AbortController().signal);
    await turn();
    expect(batches).toHaveLength(2);
  });

  it('a caller that has its result no longer counts, so the last abort cancels the batch', async () => {
    const {looks, batches} = gathered();
    const other = new AbortController();
    const [mine] = looks.submit([look('a')], new AbortController().signal);
    looks.submit([look('b')], other.signal);
    await turn();
    batches[0]?.answer.get('a')?.(raw('here'));
    expect(await mine).toEqual(raw('here'));
    await turn();
    other.abort();
    expect(batches[0]?.signal.aborted).toBe(true);
  });

  it('a caller that aborts before the batch is sent does not affect the others', async () => {
    const {looks, batches} = gathered();
    const gone = new AbortController();
    const [before] = looks.submit([look('a')], AbortSignal.abort());
    const [mine] = looks.submit([look('b')], gone.signal);
    gone.abort();
    const [theirs] = looks.submit([look('c')], new AbortController().signal);
    await turn();
    const sent = batches.find((batch) => batch.looks.some((each) => each.name === 'c'));
    expect(sent?.signal.aborted).toBe(false);
    sent?.answer.get('c')?.(raw('here'));
    expect(await theirs).toEqual(raw('here'));
    expect(await before).toMatchObject({error: {code: 'cancelled'}});
    expect(await mine).toMatchObject({error: {code: 'cancelled'}});
  });

  it('a probe that times out gets a timeout error, not a cancellation', async () => {
    const {looks} = gathered();
    const [mine] = looks.submit([look('a')], AbortSignal.timeout(5));
    expect(await mine).toMatchObject({kind: 'error', error: {code: 'timeout'}});
  });
});
