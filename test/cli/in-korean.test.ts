// Messages about the configuration and the audit log are in Korean, with names and paths unchanged.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {type Text, translate} from '../../src/base/core/message.ts';
import {t} from '../../src/base/text/phrases.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import {verifyLines} from '../../src/terminal/cli/journal.ts';
import {printWarnings} from '../../src/terminal/cli/loaded-config.ts';
import {describeError} from '../../src/terminal/cli/print-error.ts';
import {fakeIo} from './fake-io.ts';

const example = templateText('config/my_multihead_cluster.yaml');

describe('the configuration', () => {
  let folder = '';
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'hpcha config '));
  });
  afterAll(() => rmSync(folder, {recursive: true}));

  const failure = async (text: string): Promise<readonly string[]> => {
    const path = join(folder, 'c.yaml');
    writeFileSync(path, text, {mode: 0o600});
    const thrown: unknown = await loadConfig(path, {}).catch((error: unknown) => error);
    return describeError(thrown, {json: false, verbose: false, language: 'ko'})
      .text.replaceAll(path, 'c.yaml')
      .split('\n');
  };

  it('reports each error with its line and fix in Korean, even if the path has a space', async () => {
    const text = example
      .replace('cpus: 16', 'cpus: many')
      .replace('vip_prefix: 24', 'vip_prefx: 24')
      .replace('mode: sentinel # or cluster', 'mode: ring');
    expect(await failure(text)).toEqual([
      '오류: c.yaml: 설정 오류 3건',
      expect.stringMatching(/^c\.yaml:\d+:\d+: nodes\.compute_nodes\[0\]\.cpus: 필요한 값: 숫자, 입력된 값: "many"$/),
      expect.stringMatching(/^c\.yaml:\d+:\d+: network\.vip_prefx: 알 수 없는 키 "vip_prefx"$/),
      expect.stringMatching(/^ {4}조치: 비슷한 이름: "vip_prefix" \(여기서 쓸 수 있는 키: vip, /),
      expect.stringMatching(/^c\.yaml:\d+:\d+: redis\.mode: 선택 가능: "sentinel", "cluster", 입력된 값: "ring"$/),
      '  조치: 파일을 고친 뒤 실행하십시오: hpcha-tui config check --config c.yaml',
      '',
    ]);
  });

  it('reports a conflict between keys in Korean', async () => {
    const lines = await failure(example.replace('priority: 80', 'priority: 90'));
    expect(lines[0]).toBe('오류: c.yaml: 설정 오류 1건');
    expect(lines[1]).toMatch(/priority: server3, server2의 priority가 90으로 같습니다$/);
    expect(lines[2]).toBe('    조치: 서로 다른 값을 주십시오. 예: 100, 90, 80');
  });

  it('warns in Korean too', () => {
    const io = fakeIo();
    const at = {level: 'warning', file: 'c.yaml', line: 3, column: 1, key: 'nodes.controllers'} as const;
    printWarnings(
      io,
      [
        {
          ...at,
          what: t('with fewer than 3 controllers ({count} configured), any controller failure breaks quorum', {
            count: 2,
          }),
          hint: 'leave it',
        },
      ],
      'ko',
    );
    expect(io.err()).toBe(
      '경고: c.yaml:3:1: nodes.controllers: 컨트롤러가 3대 미만(2대)이면 한 대만 고장 나도 쿼럼을 잃습니다\n    조치: leave it\n',
    );
  });
});

describe('journal verify', () => {
  const said = (lines: readonly Text[]): readonly string[] => lines.map((line) => translate(line, 'ko'));

  it('reports that all replicas are consistent', () => {
    expect(said(verifyLines(4, [], []))).toEqual(['✔ 감사 로그 복제본 4개가 모두 온전하고 서로 일치함']);
  });

  it('names the modified line of each replica, and the replicas that could not be read', () => {
    const problems = [
      {
        copy: 'server1',
        line: 3,
        what: t('the entry of run {run} was modified after it was written', {run: '0123abcd'}),
      },
      {
        copy: 'server2',
        line: 0,
        what: t(
          'an entry from before run {run} is missing or was rewritten; the audit log of {other} still has its hash',
          {
            other: 'server1',
            run: '0123abcd',
          },
        ),
      },
    ];
    expect(said(verifyLines(4, problems, ['server3']))).toEqual([
      '✖ server1, 3번째 줄: 실행 0123abcd의 항목이 기록된 뒤에 변경되었습니다',
      '✖ server2: 실행 0123abcd 이전의 항목이 삭제되었거나 변조되었습니다. server1의 감사 로그에는 그 해시가 남아 있습니다',
      '? server3: 감사 로그를 읽을 수 없음',
    ]);
  });
});
