// The notifier as the realtime service runs it: with its file, its health checks, its heartbeat and real requests.

import {copyFileSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {heartbeat} from '../../../src/portal/alerts/heartbeat.ts';
import {openNotifier} from '../../../src/portal/alerts/open-notifier.ts';
import {OutboxFile} from '../../../src/portal/alerts/outbox-file.ts';
import {makeHealth} from '../../../src/portal/app/health.ts';
import {decodeUpdate, encodeUpdate, OfferedReadings} from '../../../src/portal/realtime/peer-updates.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {recordedCluster} from '../../support/recorded-cluster.ts';
import {deployed, temporaryDirectory} from './support/deployed.ts';
import {httpServer} from './support/servers.ts';
import {hosts, incident} from './support/simulation.ts';

const {judgement} = await recordedCluster();
const sample = join(import.meta.dirname, 'outbox-1.json');
const patiently = {timeout: 60_000};

async function start(alerts: object, directory = temporaryDirectory(), node = 'server1') {
  const {config, credential} = deployed(configOf(3, {alerts}));
  let at = 1_000_000;
  const now = (): number => at;
  const events: string[] = [];
  const health = makeHealth({service: 'realtime', version: '1', node}, now);
  const log = (_level: string, event: string): void => void events.push(event);
  const alerting = await openNotifier(config, {settings: {node}, now, log, credential, health}, directory);
  const after = (seconds: number, incidents = judgement.incidents ?? []): void => {
    at += seconds * 1000;
    alerting.follow({...judgement, incidents}, hosts);
  };
  return {alerting, after, events, health};
}

it('retries an alert from a file of format 1, fails its health check meanwhile, and stores the delivery', async () => {
  let status = 503;
  const {origin, requests} = await httpServer(() => [status, '']);
  const directory = temporaryDirectory();
  const path = join(directory, 'outbox.json');
  copyFileSync(sample, path);
  const {after, health, events} = await start({channels: [{type: 'webhook', url: origin}]}, directory);
  const aMinuteLater = <T>(read: () => T) =>
    expect.poll(() => {
      after(60);
      return read();
    }, patiently);
  await aMinuteLater(() => events).toContain('alert-not-sent');
  expect(await health.ask()).toMatchObject({status: 'degraded', checks: {'alert-channel-0': 'failed'}});
  status = 200;
  await aMinuteLater(() => JSON.parse(readFileSync(path, 'utf8')).entries[0].delivered).toBe(3);
  expect(requests.slice(-2).map(({body}) => JSON.parse(body).subject)).toEqual([
    '[test] warning: server3 is down',
    '[test] resolved: server3 is down',
  ]);
  expect((await health.ask()).status).toBe('ok');
}, 180_000);

it('sends alerts although its file cannot be written', async () => {
  const {origin, requests} = await httpServer();
  const {after, events} = await start({channels: [{type: 'webhook', url: origin}]}, join(temporaryDirectory(), 'none'));
  for (const seconds of [60, 5]) after(seconds, [incident('server3', 0, 'warning')]);
  await expect.poll(() => [requests.length, events.includes('outbox-file-failed')], patiently).toEqual([1, true]);
}, 120_000);

it.each(['en', 'ko'])('passes its outbox unchanged through the update that a peer fetches, in %s', async (language) => {
  const alerts = {language, channels: [{type: 'email'}], quiet_hours: '00:00-23:59'};
  const [sender, peer] = [await start(alerts), await start(alerts, undefined, 'server2')];
  sender.after(60, [incident('server3', 0, 'warning')]);
  const offer = sender.alerting.offer();
  const update = decodeUpdate(encodeUpdate({...new OfferedReadings('server1', 'b').since('', 0, 0, 0), ...offer}));
  peer.alerting.hear('server1', update ?? {});
  expect(offer.outbox.entries).toHaveLength(1);
  expect(peer.alerting.offer().outbox.entries).toEqual(offer.outbox.entries);
});

describe('an alert that waits for a failing webhook', () => {
  const webhooks = (origin: string, ...paths: string[]) => ({
    channels: paths.map((path) => ({type: 'webhook', url: `${origin}/${path}`})),
  });

  /** The alert has arrived at /up, and waits for /down. */
  async function waitingAlert() {
    const server = await httpServer(({url}) => [url === '/down' && server.requests.length <= 2 ? 503 : 200, '']);
    const directory = temporaryDirectory();
    const {after, alerting} = await start(webhooks(server.origin, 'down', 'up'), directory);
    for (const seconds of [60, 5]) after(seconds, [incident('server3', 0, 'warning')]);
    const stored = () => {
      after(0, [incident('server3', 0, 'warning')]);
      const {entries} = JSON.parse(readFileSync(join(directory, 'outbox.json'), 'utf8'));
      return entries.map(({delivered, retry}) => retry?.failures ?? `delivered ${delivered}`);
    };
    await expect.poll(stored, patiently).toEqual([1, 'delivered 1']);
    return {origin: server.origin, directory, offer: alerting.offer()};
  }

  const waitingFor = ({alerting}: Awaited<ReturnType<typeof start>>) =>
    alerting.offer().outbox.entries.flatMap(({channel, delivered}) => (delivered === 0 ? [channel] : []));

  it.each([
    ['follows its channel if the list is reordered', ['up', 'down'], [1]],
    ['goes to the corrected URL', ['up', 'corrected'], [1]],
    ['is dropped with its channel', ['up'], []],
  ])('%s', async (_, paths, positions) => {
    const {origin, directory, offer} = await waitingAlert();
    const restarted = await start(webhooks(origin, ...paths), directory);
    const peer = await start(webhooks(origin, ...paths), undefined, 'server2');
    peer.alerting.hear('server1', offer);
    expect([waitingFor(restarted), waitingFor(peer)]).toEqual([positions, positions]);
  });
});

it('reports a truncated file and starts with an empty outbox', async () => {
  const whole = readFileSync(sample, 'utf8').trim();
  const path = join(temporaryDirectory(), 'outbox.json');
  await fc.assert(
    fc.asyncProperty(fc.nat(whole.length - 1), async (length) => {
      writeFileSync(path, whole.slice(0, length));
      const errors: unknown[] = [];
      expect(await new OutboxFile(path, [], (thrown) => errors.push(thrown)).load()).toEqual([]);
      expect(errors).toHaveLength(1);
    }),
    {seed: 6, numRuns: 25},
  );
});

it('requests the heartbeat URL after an assessment, and logs a failure', async () => {
  const {origin, requests} = await httpServer(() => [404, '']);
  const {after, events} = await start({heartbeat_url: `${origin}/ping/abc`});
  after(1);
  await expect.poll(() => events, patiently).toEqual(['heartbeat-not-sent']);
  expect(requests.map(({method, url}) => `${method} ${url}`)).toEqual(['GET /ping/abc']);
}, 120_000);

it('sends one heartbeat a minute', () => {
  const seconds: number[] = [];
  let second = 0;
  const beat = heartbeat({
    now: () => second * 1000,
    request: async () => seconds.push(second),
    failed: () => expect.fail(),
  });
  for (; second < 150; second += 1) beat();
  expect(seconds).toEqual([0, 60, 120]);
});
