// A whole report from its sources to CSV and HTML, with names that would be formulas or markup.

import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {csvField, reportCsv} from '../../src/engine/report/csv.ts';
import {documentOf} from '../../src/engine/report/document.ts';
import {reportHtml} from '../../src/engine/report/html.ts';
import {readReport} from '../../src/engine/report/read-report.ts';
import {abortError} from '../../src/engine/transport/errors.ts';
import {fakeControllers} from '../workload/fake-controllers.ts';

const history = readFileSync(new URL('../incidents/history-1.jsonl', import.meta.url), 'utf8');
const start = Date.parse('2026-12-10T00:00:00+09:00') / 1000;
const sacct = ['물리학과|kim', '=1+1|<img src=x>']
  .map((owner, index) => `${index}|${owner}|cpu=2|${start}|${start}|${start + 5400}|00:00:00|01:30:00|180\n`)
  .join('');

const state = mkdtempSync(join(tmpdir(), 'hpcha-report-'));
afterAll(() => rmSync(state, {recursive: true}));

const diskUsage = readFileSync(new URL('../compat/disk-usage/usage-1.json', import.meta.url), 'utf8');

function controllers({
  accounting = sacct,
  down = [],
  disks = '',
}: {
  accounting?: unknown;
  down?: string[];
  disks?: string;
} = {}) {
  const {source} = fakeControllers(
    (_, line) => {
      if (line.startsWith('date -d')) return String(Date.parse(`${line.split(' ')[2]}+09:00`) / 1000);
      if (line.startsWith('date')) return '2027-01-15T10:00:00 +0900\n';
      if (line.endsWith('disk-usage.json')) return disks;
      if (line.startsWith('grep')) return history;
      return line.startsWith('sacct') ? accounting : '';
    },
    {down},
  );
  return {...source, state};
}

const december = {from: '2026-12', to: '2026-12'};
const read = (options = {}) => readReport(controllers(options), december, new AbortController().signal);

it.each([
  [{}, ['crash', 'kim', 'lee']],
  [{user: 'kim', isUsageOnly: true}, ['kim']],
  [{account: 'physics'}, undefined],
])('the report of %j has the disk usage of %j', async (selection, names) => {
  const report = await readReport(
    controllers({disks: diskUsage}),
    {...december, ...selection},
    new AbortController().signal,
  );
  const section = documentOf(report, 'en').sections.find(({title}) => title === 'Disk usage');
  expect(section?.rows.map(([name]) => name)).toEqual(names);
});

describe('the usage alone', () => {
  const job = (id: number, owner: string, tres: string) =>
    `${id}|${owner}|${tres}|${start}|${start}|${start + 7200}|00:00:00|00:00:00|180\n`;
  const jobs = [
    job(1, 'physics|kim', 'cpu=4,gres/gpu=1,license/lsdyna=3,license/constructor=1'),
    job(2, 'physics|lee', 'cpu=2'),
    job(3, 'physics|lee', 'cpu=50'),
    job(4, 'hpcha-probe|hpcha-probe', 'cpu=50'),
  ].join('');
  const prices = {currency: 'USD', cpu_hour: 0.5, gpu_hour: 10, license_hour: {lsdyna: 100}};

  it('has the cost of CPUs, GPUs and licences per account and user, without the user checks', async () => {
    const {source, calls} = fakeControllers((_, line) => {
      if (line.startsWith('date -d')) return String(Date.parse(`${line.split(' ')[2]}+09:00`) / 1000);
      if (line.startsWith('date')) return '2027-01-15T10:00:00 +0900\n';
      return line.includes('--user=lee --name=hpcha-probe') ? '3\n' : line.startsWith('sacct') ? jobs : '';
    });
    const config = {...source.config, slurm: {...source.config.slurm, prices}, health: {user: 'lee'}};
    const options = {...december, isUsageOnly: true};
    const report = await readReport({...source, config, state}, options, new AbortController().signal);
    expect(report).toMatchObject({
      problems: [],
      usage: {
        accounts: [{name: 'physics', cost: 626, licenseHours: {lsdyna: 6}}],
        users: [
          {name: 'kim', cost: 624},
          {name: 'lee', cost: 2},
        ],
      },
    });
    const csv = reportCsv(documentOf(report, 'en'));
    expect(csv).toContain('"GPU hours","constructor hours","lsdyna hours","cost (USD)"');
    expect(csv).toContain('"lee",1,4,0,0,0,2,');
    expect(csv).not.toMatch(/Availability|Incidents|Drills/);
    expect(calls.filter(({line}) => !/^(date|sacct|squeue)|disk-usage/.test(line))).toEqual([]);
  });
});

describe('a report', () => {
  it('has the usage, and each incident once although three controllers recorded it', async () => {
    const report = await read();
    expect(report).toMatchObject({
      problems: [],
      zoneOffsetMinutes: 540,
      usage: {total: {jobs: 2, cpuHours: 6, cpuEfficiencyPercent: 50}},
    });
    expect(report.incidents).toHaveLength(JSON.parse(history).incidents.length);
    expect(report.availability?.[0].upMs).toBeGreaterThan(0);
  });

  it('keeps its other parts and names the limit if the caller stops waiting for sacct', async () => {
    const source = controllers();
    const limit = new AbortController();
    const connection = (host) => ({
      ...source.transport.connection(host),
      async readLarge(command, onChunk, signal) {
        if (!command.argv.includes('sacct')) return source.transport.connection(host).readLarge(command, onChunk);
        limit.abort(new HpchaError({code: 'timeout', where: 'report', what: 'the portal waits 50 s at most'}));
        throw abortError(signal, host);
      },
    });
    const report = await readReport({...source, transport: {connection}}, december, limit.signal);
    expect(report.usage).toBeNull();
    expect(report.incidents).not.toBeNull();
    expect(documentOf(report, 'en').warnings).toEqual([expect.stringMatching(/usage is missing: .*waits 50 s/)]);
  });

  it('says what is missing while slurmdbd and a controller are down, and shows no zero usage', async () => {
    const report = await read({
      accounting: {exitCode: 1, stderr: 'sacct: error: Connection refused'},
      down: ['server1'],
    });
    const {warnings, sections} = documentOf(report, 'en');
    expect(warnings).toEqual([
      expect.stringContaining('usage is missing'),
      expect.stringContaining('disk usage on server1'),
      expect.stringContaining('history on server1'),
    ]);
    expect(sections.map(({title}) => title)).toEqual(['Availability', 'Incidents', 'Drills', 'Backup verifications']);
  });
});

describe('CSV', () => {
  it('starts with a byte order mark, ends its lines with CRLF, and keeps numbers as numbers', async () => {
    const csv = reportCsv(documentOf(await read(), 'ko'));
    expect(csv.startsWith('\ufeff"클러스터 보고서')).toBe(true);
    expect(csv).not.toMatch(/[^\r]\n/);
    expect(csv).toContain('\r\n"물리학과",1,3,0,0,0,50,50\r\n');
    expect(csv).toContain(`\r\n"'=1+1",1,3,`);
  });

  it.each(['=A1', '+1', '-1', '@SUM(1)', '\t=1', '\r=1', ' =1', '＝1'])('keeps %j from becoming a formula', (text) => {
    expect(csvField(text)).toBe(`"'${text}"`);
  });

  it('doubles quotation marks', () => expect(csvField('a",=1')).toBe('"a"",=1"'));
});

describe('HTML', () => {
  it("shows users' text as text, has charts, and refers to no other file", async () => {
    const html = reportHtml(documentOf(await read(), 'en'));
    expect(html).toContain('&#60;img src=x&#62;');
    expect(html).not.toMatch(/<(img|script|link)|url\(|https?:/);
    expect(html.match(/<figure>/g)).toHaveLength(2);
  });
});
