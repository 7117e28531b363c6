// Many clients of one controller: what they are told is made once for all of them.

import {describe, expect, it} from 'vitest';
import type {StoredEvent} from '../../../src/portal/realtime/event-store.ts';
import {resumeRetryMs} from '../../../src/portal/realtime/live-client.ts';
import {LiveHub} from '../../../src/portal/realtime/live-hub.ts';
import {buildJudgement} from '../../state/builders/judgement.ts';

function makeHub(clients: number) {
  const hub = new LiveHub({resume: async () => [], lastId: () => '0-0'}, () => 0);
  const got: Buffer[][] = [];
  const join = (role: string): void => {
    const mine: Buffer[] = [];
    got.push(mine);
    const sink = {send: (frame: Buffer) => void mine.push(frame), buffered: () => 0, close: () => undefined};
    const client = hub.join({role, unix: null}, sink);
    client?.begin({type: 'hello', last: '0-0'});
    void client?.subscribe(['alert'], undefined, 0);
  };
  const judgement = buildJudgement();
  hub.publish(judgement);
  for (let n = 0; n < clients; n += 1) join(n % 2 === 0 ? 'user' : 'operator');
  return {hub, got, judgement, join};
}

const last = (got: readonly (readonly Buffer[])[]): readonly (Buffer | undefined)[] => got.map((mine) => mine.at(-1));

describe('five hundred clients', () => {
  it('get the same bytes of a change, one for users and one for operators', () => {
    const {hub, got, judgement} = makeHub(500);
    const snapshots = new Set(last(got));
    hub.publish({...judgement, at: judgement.at + 10_000});
    const deltas = last(got);
    expect(new Set(deltas).size).toBe(2);
    expect([...new Set(deltas)].map((frame) => JSON.parse(String(frame)).type)).toEqual(['delta', 'delta']);
    expect(snapshots.size).toBe(2);
  });

  it('get the same bytes of an event that all of them may hear', () => {
    const {hub, got} = makeHub(500);
    const event = {kind: 'alert', code: 'VipFlapping', where: 'cluster', level: 'warning', was: null, at: 1} as const;
    const stored: StoredEvent = {id: '5-0', event: {...event, what: 'x', params: {}}};
    hub.events([stored]);
    expect(new Set(last(got)).size).toBe(1);
    expect(JSON.parse(String(got[0]?.at(-1)))).toMatchObject({type: 'event', id: '5-0', event: {code: 'VipFlapping'}});
  });
});

it.each(['user', 'operator'])('a %s who comes when nobody of that role has listened is told the newest', (role) => {
  const {hub, got, judgement, join} = makeHub(role === 'user' ? 0 : 1);
  hub.publish({...judgement, level: 'warning'});
  expect(hub.statusOf({role, unix: null})).toMatchObject({verdict: 'warning'});
  hub.publish({...judgement, level: 'critical'});
  join(role);
  const told = got.at(-1)?.map((frame) => JSON.parse(String(frame)));
  expect(told?.filter(({type}) => type === 'snapshot')).toMatchObject([{status: {verdict: 'critical'}}]);
});

describe('a client that comes while Redis changes its master', () => {
  function comeBack() {
    const state = {now: 0, isDown: true};
    const stored = (id: string): StoredEvent => ({
      ...{id, event: {kind: 'job', job: id, user: 'kim', name: 'x', state: 'RUNNING', was: null, at: 1}},
    });
    const resume = async (): Promise<readonly StoredEvent[]> => {
      if (state.isDown) throw new Error('connection is closed');
      return [stored('6-0'), stored('7-0')];
    };
    const hub = new LiveHub({resume, lastId: () => '7-0'}, () => state.now);
    const got: string[] = [];
    const send = (frame: Buffer): void => {
      const {type, id} = JSON.parse(frame.toString());
      got.push(id ?? type);
    };
    const client = hub.join({role: 'admin', unix: null}, {send, buffered: () => 0, close: () => undefined});
    const tick = async (now: number): Promise<void> => {
      state.now = now;
      hub.tick();
      await new Promise((resolve) => setImmediate(resolve));
    };
    return {hub, got, state, stored, tick, begun: client?.subscribe(['job'], '5-0', 0)};
  }

  it('is told everything when Redis answers again', async () => {
    const {hub, got, state, stored, tick, begun} = comeBack();
    await begun;
    hub.events([stored('8-0')]);
    await tick(250);
    expect(got).toEqual([]);
    state.isDown = false;
    await tick(4_000);
    hub.events([stored('9-0')]);
    expect(got).toEqual(['6-0', '7-0', '8-0', '9-0']);
  });

  it('is told of a gap when Redis stays away', async () => {
    const {hub, got, stored, tick, begun} = comeBack();
    await begun;
    await tick(resumeRetryMs);
    hub.events([stored('8-0')]);
    expect(got).toEqual(['gap', '8-0']);
  });
});
