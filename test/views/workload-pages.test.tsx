// The pages for jobs, nodes and Slurm's tables, drawn by Ink in both sizes and languages, with a controller off.

import {describe, expect, it} from 'vitest';
import {tablePages, tableTopics} from '../../src/base/text/table-pages.ts';
import {healthy} from '../actions/support/healthy.ts';
import {buildJudgement} from '../state/builders/judgement.ts';
import {openKeyboard} from '../state/builders/keyboard.ts';
import {buildJob, jobRead, jobsRead, nodesRead, readFailed, someJobs, tableRead} from '../state/builders/workload.ts';
import {drawFrame, widerThan} from './frame.tsx';

const texts = {
  en: {
    counts: '2 running, 8 pending, 2 finished',
    drained: '10 drained',
    check: 'health check failed',
    memory: '2 GiB of 8 GiB (25%)',
    stale: 'the last query failed',
  },
  ko: {
    counts: '실행 2, 대기 8, 종료 2',
    drained: '10 드레인',
    check: '상태 검사 실패',
    memory: '8 GiB 중 2 GiB (25%)',
    stale: '마지막 조회 실패',
  },
};
const judgement = buildJudgement({lost: ['server1'], confirmedLost: ['server1'], tolerance: 0});
const variants = [
  [80, 24],
  [200, 60],
].flatMap(([columns, rows]) =>
  (['en', 'ko'] as const).flatMap((language) =>
    (['watch-only', 'operate'] as const).map((mode) => ({columns, rows, language, mode})),
  ),
);

describe.each(variants)('at $columns x $rows in $language, in $mode mode', (options) => {
  const expected = texts[options.language];
  const open = () => openKeyboard({...options, events: [{type: 'judged', judgement}]});
  const drawn = ({state}: ReturnType<typeof open>) => {
    const {lines} = drawFrame(state);
    expect(lines).toHaveLength(options.rows);
    expect(widerThan(options.columns, lines)).toEqual([]);
    return lines.join('\n');
  };

  it('the queue shows each job on one line, also one with a newline in its name', () => {
    const screen = drawn(open().send('J', jobsRead()));
    expect(screen).toContain(expected.counts);
    expect(screen).toMatch(/7_1 +kim .*FAILED .*30:00 .*학습 run +node\[0003-0004\]/);
  });

  it('the queue shows the use of running jobs, keeps the reason of pending ones, and sorts by waste', () => {
    const use = (cpuPercent: number) => ({
      cpuPercent,
      memoryPercent: 12,
      gpuPercent: 3,
      wastePercent: 100 - cpuPercent,
    });
    const jobs = [
      buildJob('13', 'PENDING', {reason: 'Odd'}),
      {...buildJob('12', 'RUNNING'), use: use(97)},
      {...buildJob('11', 'RUNNING'), use: use(4)},
    ];
    const screen = drawn(open().send('J', jobsRead(jobs), 's', 's', 's', 's', 's'));
    expect(screen).toMatch(/ 11 +lee .* 4%? .* 12%? .* 3\b.*\n +12 +lee .* 97\b.*\n +13 +lee .*Odd/);
  });

  it('the finished jobs are a tab of their own', () => {
    expect(drawn(open().send('J', jobsRead(), 'tab', jobsRead([buildJob('3', 'TIMEOUT')], 1)))).toMatch(
      /3 +lee .*TIMEOUT/,
    );
  });

  it('a job shows its usage, the end of its output and its script', () => {
    const console = open().send('J', jobsRead(), 'G', 'enter', jobRead(buildJob('4', 'COMPLETED')));
    expect(drawn(console)).toContain(expected.memory);
    expect(drawn(console)).toMatch(/epoch 199 *\n {3}CUDA error/);
    expect(drawn(console.send('tab', 'tab'))).toContain('python train.py');
  });

  it('the grid shows 1,000 nodes on one screen', () => {
    const screen = drawn(open().send('N', nodesRead(1000)));
    expect(screen).toContain(expected.drained);
    const grid = screen.split('\n').slice(7, -2).join('');
    expect(grid.match(/[█▄░DX@]/g)).toHaveLength(1000);
  });

  it('the list of nodes shows their use and the failed health check', () => {
    expect(drawn(open().send('N', nodesRead(20), 'tab'))).toMatch(
      new RegExp(`node0005 +drained .*16/64 .*25% 256GiB +1/4 +${expected.check}`),
    );
  });

  it.each(tableTopics)('the table of %s leaves out its empty columns', (topic) => {
    const {command = topic, title} = tablePages[topic];
    const screen = drawn(open().line(command).send(tableRead(topic)));
    expect(screen).toMatch(/Name +MaxWall *\n +short +01:00:00/);
    expect(screen).toContain(`[${title[options.language]}]`);
  });

  it('a wide table shortens its longest column, keeps its last one, and shows its problems', () => {
    const columns = [{key: 'who'}, {key: 'what'}, {key: 'size', format: 'bytes'}] as const;
    const table = {columns, rows: [['kim', 'x'.repeat(300), 2048]], problems: ['node7 timed out']};
    const screen = drawn(
      open()
        .line('qos')
        .send({...tableRead('qos'), data: {kind: 'table', table}}),
    );
    expect(screen).toMatch(/kim +x+… +2 KiB/);
    expect(screen).toContain('node7 timed out');
  });

  it('a failed query is shown with the last result, and never as an empty list', () => {
    const failure = readFailed({kind: 'jobs', days: null});
    const withoutResult = drawn(open().send('J', failure));
    expect(withoutResult).toContain('Unable to contact slurm controller');
    expect(withoutResult).not.toMatch(/running|실행 \d/);
    const withResult = drawn(open().send('J', jobsRead(), failure));
    expect(withResult).toContain(expected.stale);
    expect(withResult).toContain(someJobs[0].id);
  });
});

describe('the overview', () => {
  const value = {
    nodesByState: {allocated: 900, drained: 1},
    nodesTotal: 901,
    jobsByState: {running: 12, pending: 3400},
  };
  const snapshot = {...healthy(), shared: {slurmCluster: {kind: 'seen', at: 0, value}}};
  const screen = (columns: number, rows: number) =>
    openKeyboard({
      columns,
      rows,
      events: [{type: 'judged', judgement: buildJudgement(), snapshot}],
    }).screen();

  it('shows the queue and the nodes if there is room, and only the essentials at 80x24', () => {
    expect(screen(130, 42)).toMatch(
      /queue +12 running, 3 400 pending.*\n +in use.*\n +nodes +█ 900 allocated +D 1 drained\n( +█+\n)+ +█*D/,
    );
    expect(screen(80, 24)).not.toContain('pending');
  });
});
