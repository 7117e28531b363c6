// Collecting readings: probes run concurrently, each with its own timeout, and no response means `lost`.

import {describe, expect, it} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import {collect} from '../../../src/engine/monitor/collect.ts';
import type {HostConnection, HostReader, Output, ReadResult, Transport} from '../../../src/engine/transport/host.ts';
import {glusterCommands} from '../../../src/probes/glusterfs/commands.ts';
import {hostCommands} from '../../../src/probes/host/commands.ts';
import {
  galeraCommands,
  galeraComparisonCommand,
  galeraComparisonTimerCommand,
} from '../../../src/probes/mariadb/commands.ts';
import {surveyCommands} from '../../../src/probes/survey/commands.ts';
import {siteFilesCommand} from '../../../src/probes/survey/read-site.ts';
import {configOf} from '../support/readings.ts';

const config = configOf();
const never = new Promise<never>(() => undefined);
const notHere = (host: string): HpchaError => new HpchaError({code: 'missing', where: host, what: 'no such program'});
const blocks = 'Id=x\nLoadState=not-found\nActiveState=inactive\nSubState=dead\n';

type Fake = Partial<Pick<HostReader, 'ping' | 'read' | 'readAll' | 'query'>>;

/** A host with nothing installed. `over` replaces individual reader methods of one host. */
function fakeTransport(over: Readonly<Record<string, Fake>>, asked: ReadCommand[] = []): Pick<Transport, 'connection'> {
  return {connection: (host) => withReader(host, bareReader(host, asked, over[host] ?? {}))};
}

function bareReader(host: string, asked: ReadCommand[], over: Fake): HostReader {
  const answer = (look: ReadCommand): ReadResult => {
    asked.push(look);
    if (look.argv[0] !== 'systemctl' || look.argv[1] !== 'show')
      return {kind: 'output', command: look, output: output('')};
    const units = look.argv.filter((word) => /^[\w@-]+\.service$/.test(word)).length;
    return {kind: 'output', command: look, output: output(Array.from({length: units}, () => blocks).join('\n'))};
  };
  return {
    host,
    address: host,
    ping: async () => ({rttMs: 1, clockOffsetMs: 0, user: 'root'}),
    read: async (look) => {
      asked.push(look);
      throw notHere(host);
    },
    readAll: async (looks) => looks.map(answer),
    query: async () => Promise.reject(notHere(host)),
    redis: async () => Promise.reject(notHere(host)),
    ...over,
  };
}

function output(stdout: string): Output {
  return {exitCode: 0, stdout, stderr: '', tookMs: 1, truncated: false};
}

/** A probe needs only the reader, and has no access to the rest of the connection. */
function withReader(host: string, reader: HostReader): HostConnection {
  const refuse = (): never => {
    throw new Error(`${host}: a look needs no more than a reader`);
  };
  return {
    host,
    reader,
    get inspector() {
      return refuse();
    },
    get writer() {
      return refuse();
    },
    follow: refuse,
    close: refuse,
  };
}

const deps = (transport: Pick<Transport, 'connection'>, timeoutMs = 200) => ({
  config,
  transport,
  timeoutMs,
  now: () => Date.now(),
});
const signal = (): AbortSignal => new AbortController().signal;

describe('collecting', () => {
  it('a hung probe is lost after its own timeout and delays no other', async () => {
    const transport = fakeTransport({server2: {query: () => never, readAll: () => never}});
    const started = performance.now();
    const {hosts} = await collect(['reach', 'mariadb'], deps(transport), signal());
    expect(performance.now() - started).toBeLessThan(1000);
    expect(hosts.reach['server2']?.kind).toBe('seen');
    expect(hosts.mariadb['server2']).toMatchObject({kind: 'lost', error: {code: 'timeout'}});
    expect(hosts.mariadb['server1']).toEqual({kind: 'none', why: 'not-deployed'});
  });

  it('all probes of an unreachable host fail immediately with the same error', async () => {
    const gone = new HpchaError({code: 'unreachable', where: 'server3', what: 'no route to host'});
    const transport = fakeTransport({
      server3: {ping: () => Promise.reject(gone), read: () => never, readAll: () => never, query: () => never},
    });
    const started = performance.now();
    const {hosts} = await collect(['reach', 'host', 'glusterfs', 'mariadb'], deps(transport, 5000), signal());
    expect(performance.now() - started).toBeLessThan(1000);
    for (const probe of ['reach', 'host', 'glusterfs', 'mariadb'] as const) {
      expect(hosts[probe]['server3']).toMatchObject({
        kind: 'lost',
        error: {code: 'unreachable', what: 'no route to host'},
      });
    }
  });

  it('once a host is unreachable, the timeouts of the others are shortened', async () => {
    const gone = new HpchaError({code: 'unreachable', where: 'server3', what: 'no route to host'});
    const slow: Fake = {readAll: () => never, query: () => never};
    const transport = fakeTransport({
      server1: slow,
      server3: {...slow, read: () => never, ping: () => Promise.reject(gone)},
    });
    const started = performance.now();
    const {hosts} = await collect(['reach', 'mariadb'], {...deps(transport, 5000), afterLossUntilMs: 50}, signal());
    expect(performance.now() - started).toBeLessThan(1000);
    expect(hosts.mariadb['server1']).toMatchObject({kind: 'lost', error: {code: 'timeout'}});
  });

  it('peers ping an unresponsive controller, and the wait stops if none gets a reply', async () => {
    const asked: ReadCommand[] = [];
    const silent: Fake = {ping: () => never, read: () => never, readAll: () => never, query: () => never};
    const hearing: Fake = {
      readAll: async (looks) =>
        looks.map((look) => ({kind: 'output', command: look, output: {...output(''), exitCode: 1}})),
    };
    const transport = fakeTransport({server1: hearing, server2: hearing, server3: silent}, asked);
    const started = performance.now();
    const {hosts} = await collect(['reach'], {...deps(transport, 5000)}, signal());
    expect(hosts.reach['server3']).toMatchObject({
      kind: 'lost',
      error: {what: 'no response to SSH or to pings from the other controllers'},
    });
    expect(hosts.reach['server1']).toMatchObject({kind: 'seen', value: {hears: {server3: false}}});
    expect(performance.now() - started).toBeLessThan(2000);
  });

  it('a cluster-wide probe tries the next controller when one fails', async () => {
    const volumes = '<cliOutput><opRet>0</opRet><volInfo><volumes><count>0</count></volumes></volInfo></cliOutput>';
    const failing: Fake = {
      readAll: () => Promise.reject(new HpchaError({code: 'command', where: 'server1', what: 'no glusterd'})),
    };
    const telling: Fake = {
      readAll: async (looks) => looks.map((look) => ({kind: 'output', command: look, output: output(volumes)})),
    };
    const {shared} = await collect(
      ['reach', 'glusterVolume'],
      deps(fakeTransport({server1: failing, server2: telling}), 2000),
      signal(),
    );
    expect(shared.glusterVolume).toMatchObject({kind: 'seen', value: {askedOf: 'server2', volume: null, volumes: []}});
  });

  it('a locked Gluster pool is retried before the reading fails', async () => {
    const busy =
      '<cliOutput><opRet>-1</opRet><opErrstr>Another transaction is in progress for data_volume.</opErrstr></cliOutput>';
    const volumes = '<cliOutput><opRet>0</opRet><volInfo><volumes><count>0</count></volumes></volInfo></cliOutput>';
    let times = 0;
    const once: Fake = {
      readAll: async (looks) => {
        times++;
        return looks.map((look) => ({kind: 'output', command: look, output: output(times === 1 ? busy : volumes)}));
      },
    };
    const {shared} = await collect(['reach', 'glusterVolume'], deps(fakeTransport({server1: once}), 5000), signal());
    expect(shared.glusterVolume).toMatchObject({kind: 'seen', value: {askedOf: 'server1'}});
    expect(times).toBe(2);
  });

  it('a disabled service is not probed and reads as none', async () => {
    const partial = configOf(3, {}, [{}, {}, {mariadb: false, glusterfs: false}]);
    const {hosts} = await collect(['glusterfs'], {...deps(fakeTransport({})), config: partial}, signal());
    expect(hosts.glusterfs['server3']).toEqual({kind: 'none', why: 'not-enabled'});
  });

  it('a lost reading keeps its last value for display', async () => {
    const first = await collect(['reach'], deps(fakeTransport({})), signal());
    const silent = fakeTransport({server1: {ping: () => never}});
    const {hosts} = await collect(['reach'], {...deps(silent, 50), previous: first}, signal());
    expect(hosts.reach['server1']).toMatchObject({kind: 'lost', last: {value: {user: 'root'}}});
  });

  it('an abort stops the collection, and unread probes do not count as read', async () => {
    const controller = new AbortController();
    const pending = collect(
      ['reach', 'host'],
      deps(fakeTransport({server1: {ping: () => never}}), 60_000),
      controller.signal,
    );
    controller.abort();
    expect((await pending).hosts.reach['server1']).toMatchObject({kind: 'lost', error: {code: 'cancelled'}});
  });

  it('every command that is sent stands in the closed catalogue', async () => {
    const asked: ReadCommand[] = [];
    await collect(
      ['reach', 'host', 'glusterfs', 'glusterVolume', 'mariadb', 'survey'],
      deps(fakeTransport({}, asked), 2000),
      signal(),
    );
    const catalogue = new Set(
      [
        ...hostCommands(config),
        ...glusterCommands(config),
        ...galeraCommands(),
        galeraComparisonCommand(),
        galeraComparisonTimerCommand(),
        ...surveyCommands(config),
        siteFilesCommand(config),
      ].map((look) => look.argv.join(' ')),
    );
    expect(asked.length).toBeGreaterThan(20);
    expect(asked.map((look) => look.argv.join(' ')).filter((argv) => !catalogue.has(argv))).toEqual([]);
  });
});
