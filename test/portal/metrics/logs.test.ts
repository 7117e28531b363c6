// Logs over the web: each controller's own, the others' as the same person, and never a silence taken for a quiet journal.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {afterEach, beforeEach, describe, expect, it, onTestFinished} from 'vitest';
import type {callActHelper} from '../../../src/portal/helpers/operations/act-protocol.ts';
import {journalArguments, readJournal} from '../../../src/portal/helpers/operations/read-journal.ts';
import {linesPerPage} from '../../../src/portal/metrics/journal-query.ts';
import {
  journalOf,
  type LogQuery,
  mergeJournals,
  peerJournals,
  serveLogsAndConfig,
} from '../../../src/portal/metrics/logs.ts';
import {configOf} from '../../actions/support/cluster.ts';
import {agent, listenAsPeer} from '../support/internal-tls.ts';
import {makeTestKey, makeTestService, type TestKey, type TestService, testNow} from '../support/test-service.ts';

const recent: LogQuery = {span: 'recent'};
const path = '/api/monitoring';

/** A line as `journalctl -o json` prints it. */
function journalLine(second: number, text: string, unit = 'mariadb.service'): string {
  const at = String((testNow / 1000 + second) * 1_000_000);
  return JSON.stringify({
    __REALTIME_TIMESTAMP: at,
    PRIORITY: '4',
    MESSAGE: text,
    _SYSTEMD_UNIT: unit,
    SYSLOG_IDENTIFIER: unit,
  });
}

/** A program in place of journalctl, which prints these lines and then runs the command `last`. */
function journalctl(lines: readonly string[], last = ''): string {
  const folder = mkdtempSync(`${tmpdir()}/hpcha-journal-`);
  onTestFinished(() => rmSync(folder, {recursive: true}));
  writeFileSync(`${folder}/lines`, lines.map((line) => `${line}\n`).join(''));
  const script = `for word; do case $word in --grep=*) text=\${word#*=};; esac; done; grep -iP "$text" ${folder}/lines`;
  writeFileSync(`${folder}/journalctl`, `#!/bin/sh\n${script}\n${last}`, {mode: 0o755});
  return `${folder}/journalctl`;
}

function helperWith(node: string, lines: readonly string[]): typeof callActHelper {
  return async (request) => {
    if (request.ask !== 'journal') throw new Error('only the journal is read');
    return {kind: 'journal', journal: await readJournal(node, request.query, journalctl(lines))};
  };
}

let key: TestKey;
let there: TestService;
let port: number;
let sessionStatus: 'valid' | 'ended';

/** The metrics service of a controller; `askPort`: where it finds those of the others, all on this machine. */
function service(node: string, lines: readonly string[], askPort: number): Promise<TestService> {
  const controllers = ['server1', 'server2'].map((hostname) => ({hostname, address: '127.0.0.1'}));
  return makeTestService(
    async (app, context) =>
      serveLogsAndConfig(
        app,
        context,
        async () => configOf(),
        helperWith(node, lines),
        peerJournals(askPort, path, agent),
      ),
    {name: 'metrics', key, settings: {node, controllers}, sessionStatus: () => sessionStatus},
  );
}

beforeEach(async () => {
  sessionStatus = 'valid';
  key = makeTestKey();
  there = await service('server2', [journalLine(5, 'from the second'), journalLine(1, 'older')], 9);
  port = await listenAsPeer(there.app);
});
afterEach(() => there.app.close());

async function ask(one: TestService, query: string, role: 'operator' | 'user' = 'operator') {
  return one.app.inject({url: `${path}/logs${query}`, headers: await one.bearer({role})});
}

type Body = {
  readonly lines: readonly {readonly host: string; readonly text: string}[];
  readonly hosts: readonly object[];
};

describe('the logs', () => {
  it('of all controllers come together, newest first, each line with its controller', async () => {
    const here = await service('server1', [journalLine(3, 'from the first')], port);
    const body = (await ask(here, '?host=all')).json<Body>();
    expect(body.lines.map(({host, text}) => `${host}: ${text}`)).toEqual([
      'server2: from the second',
      'server1: from the first',
      'server2: older',
    ]);
    expect(body.hosts).toEqual([
      {host: 'server1', why: null},
      {host: 'server2', why: null},
    ]);
  });

  it('of another controller are asked there, with the same filter', async () => {
    const here = await service('server1', [], port);
    const body = (await ask(here, '?host=server2&text=OLDER')).json<Body>();
    expect(body.lines.map(({text}) => text)).toEqual(['older']);
  });

  it('of one that does not answer are named as missing, beside those of the others', async () => {
    const here = await service('server1', [journalLine(3, 'from the first')], 9);
    const body = (await ask(here, '?host=all')).json<Body>();
    expect(body.lines.map(({text}) => text)).toEqual(['from the first']);
    expect(body.hosts).toEqual([
      {host: 'server1', why: null},
      {host: 'server2', why: expect.stringMatching(/\w/)},
    ]);
  });

  it('are asked elsewhere as the person: a session that has ended there opens nothing', async () => {
    const here = await service('server1', [], port);
    sessionStatus = 'ended';
    const refused = await ask(there, '');
    expect(refused.statusCode).toBe(401);
    const part = await journalOf('server2', async () =>
      peerJournals(port, path, agent)(
        {hostname: 'server2', address: '127.0.0.1'},
        recent,
        'no token',
        new AbortController().signal,
      ),
    );
    expect(part).toEqual({host: 'server2', kind: 'lost', why: 'HTTP 401'});
    await here.app.close();
  });

  it('are for operators, and of controllers that there are', async () => {
    const here = await service('server1', [], port);
    expect((await ask(here, '?host=all', 'user')).statusCode).toBe(403);
    expect((await ask(here, '?host=elsewhere')).statusCode).toBe(404);
  });

  it('are searched beyond the newest page, for a literal text', async () => {
    const newer = Array.from({length: 3000}, (_, index) => journalLine(9000 - index, 'routine'));
    const here = await service('server1', [...newer, journalLine(2, 'error [1.2]'), journalLine(1, 'error 1')], port);
    const body = (await ask(here, `?${new URLSearchParams({text: 'ERROR [1.2]'})}`)).json<Body>();
    expect(body).toMatchObject({lines: [{text: 'error [1.2]'}], next: null});
  });

  it('are paged without a gap or a repeat, also if many lines have the same time', async () => {
    const lines = Array.from({length: 1300}, (_, index) => journalLine(200 - Math.floor(index / 7), `line ${index}`));
    const here = await service('server1', lines, port);
    const texts: string[] = [];
    for (let page = '', next: unknown; next !== null; page = `&before=${next}`) {
      const body = (await ask(here, `?host=all${page}`)).json<Body & {next: number | null}>();
      expect(body.lines.length).toBeLessThan(linesPerPage + 7);
      texts.push(...body.lines.map(({text}) => text));
      ({next} = body);
    }
    expect([texts.length, new Set(texts).size]).toEqual([1302, 1302]);
  });

  it('end a page where the journal of one controller was cut', () => {
    const of = (host: string, cut: boolean, ...times: number[]) =>
      ({host, kind: 'seen', cut, lines: times.map((at) => ({at, host, unit: '', priority: 6, text: ''}))}) as const;
    expect(mergeJournals([of('a', true, 9, 7), of('b', false, 8, 3)])).toMatchObject({lines: {length: 3}, next: 7});
  });

  it('report a failure of journalctl, and not an empty result', async () => {
    const broken = journalctl([], 'echo Failed to open files >&2; exit 1');
    await expect(readJournal('server1', recent, broken)).rejects.toThrow('Failed to open files');
    expect(await readJournal('server1', recent, journalctl([]))).toEqual({lines: [], cut: false});
  });

  it('give the period, the priority and the unit to journalctl', () => {
    expect(journalArguments({span: '1d', before: 5500, priority: 3, unit: 'a'}).join(' ')).toContain(
      '--since=-86400s --until=@6 --priority=3 _SYSTEMD_UNIT=a + UNIT=a + SYSLOG_IDENTIFIER=a + _SYSTEMD_UNIT=a.service',
    );
  });
});
