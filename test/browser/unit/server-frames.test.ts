// The page must accept every frame that the server builds. The frames come from the server's own code, fed with
// the recording of a real failure, because constructed findings lack the bilingual parameters that real ones have.

import {join} from 'node:path';
import {expect, it} from 'vitest';
import {readFrame} from '../../../browser/shared/api/live-frames.ts';
import {eventText} from '../../../browser/shared/events/event-words.ts';
import {freshness, initialView, withFrame} from '../../../browser/shared/live/live-view.ts';
import {textOf} from '../../../browser/shared/words/catalogue.ts';
import {storedJson} from '../../../src/base/core/json.ts';
import {Phrase, translate} from '../../../src/base/core/message.ts';
import {
  alarmingFindings,
  alertEvents,
  jobEvents,
  type Reported,
  runEvents,
} from '../../../src/portal/realtime/derive-events.ts';
import {type StoredEvent, storedEvent} from '../../../src/portal/realtime/event-store.ts';
import {type EventKind, eventTopics} from '../../../src/portal/realtime/live-events.ts';
import {LiveHub} from '../../../src/portal/realtime/live-hub.ts';
import {readRecording} from '../../../src/terminal/cli/read-recording.ts';
import {judgeRecording} from '../../../src/terminal/cli/replay/rejudge.ts';

const allKinds: readonly EventKind[] = Object.values(eventTopics);

/** Connects the page's reducer to the server's hub. Events take the form that they have in Redis on the way. */
async function connectPage(role: string) {
  const known = new Map<string, string>();
  const stream: StoredEvent[] = [];
  const hub = new LiveHub({resume: async () => [], lastId: () => stream.at(-1)?.id ?? '0-0'}, () => 0);
  const page = {view: initialView(0), frameTypes: new Set<string>()};
  const client = hub.join(
    {role, unix: 'kim'},
    {
      send: (frame) => {
        page.frameTypes.add(readFrame(String(frame)).type);
        page.view = withFrame(page.view, String(frame), 0);
      },
      buffered: () => 0,
      close: () => undefined,
    },
  );
  if (client === undefined) throw new Error('the hub refused its first client');
  client.begin({type: 'hello', node: 'server2', cluster: 'lab', seq: 0, last: hub.lastId()});
  await client.subscribe(allKinds, undefined, 0);
  const publish = (reported: readonly Reported[]): void => {
    for (const {subject, known: state, event} of reported) {
      if (state === null) known.delete(subject);
      else known.set(subject, state);
      if (event !== null) stream.push(storedEvent([`${stream.length + 1}-0`, ['event', storedJson(event)]]));
    }
    hub.events(stream);
  };
  return {hub, client, page, known, stream, publish};
}

it.each(['admin', 'user'])(
  'the page of the role %s stays live and shows every alert of a controller loss',
  async (role) => {
    const name = 'power-off-owner';
    const recording = await readRecording(join(import.meta.dirname, `../../incidents/recorded/${name}.hpcha`));
    const {hub, page, known, stream, publish} = await connectPage(role);
    for (const {today} of (await judgeRecording(recording, name)).moments) {
      hub.publish(today);
      publish(alertEvents(alarmingFindings(today), known, today.at));
      expect(freshness(page.view, 0).kind).toBe('live');
    }
    const alerts = page.view.events.flatMap(({event}) => (event.kind === 'alert' ? [event] : []));
    expect(page.view.events.map(({id}) => id).reverse()).toEqual(stream.map(({id}) => id));
    expect(alerts.some(({level}) => level === null)).toBe(true);
    expect(alerts.flatMap(({params}) => Object.values(params)).some((value) => value instanceof Phrase)).toBe(true);
    expect([...page.frameTypes].sort()).toEqual(['delta', 'event', 'hello', 'snapshot']);
  },
);

it('accepts every kind of event, and the frames for a gap and a ping', async () => {
  const {client, page, known, stream, publish} = await connectPage('admin');
  const job = {job: '7_[1-20]', state: 'PENDING', user: 'kim', name: '해석|1'};
  const run = {runId: 'a', action: 'stop', title: new Phrase('stop', '중지'), operator: 'kim', state: 'running'};
  for (const jobs of [[job], [{...job, job: '7_1', state: 'RUNNING'}], []])
    publish(jobEvents({jobs, hasWaiting: true}, known, 1));
  for (const runs of [[run], [], [{...run, state: 'done'}]]) publish(runEvents(runs, known, 2, false));
  publish(alertEvents([], new Map([['alert ControllerLost@server1', 'critical']]), 3));
  expect(page.view.events).toHaveLength(stream.length);
  expect(new Set(page.view.events.map(({event}) => event.kind))).toEqual(new Set(allKinds));
  const titles = page.view.events.flatMap(({event}) => (event.kind === 'run' ? [translate(event.title, 'ko')] : []));
  expect(titles).toEqual(['중지', '', '중지']);
  const sentences = (['en', 'ko'] as const).flatMap((language) =>
    page.view.events.map(({event}) => eventText(event, language, (id, params) => textOf(language, id, params))),
  );
  expect(sentences).toEqual(expect.arrayContaining(['ControllerLost: resolved', 'ControllerLost: 해소됨']));

  client.pong();
  client.gap('trimmed');
  expect(page.view).toMatchObject({link: 'live', gaps: 1});
});
