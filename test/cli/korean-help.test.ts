// With a Korean locale, help and the errors of wrong input are Korean.

import {expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from './fake-io.ts';

it.each([
  ['--help', /^사용법:.*명령:.*종료 코드/s],
  ['runs release --help', /잠금 해제/],
  ['status --nope', /^오류: status: 알 수 없는 옵션입니다: --nope/],
  ['status --service', /값이 필요합니다/],
  ['status --timeout x', /3600 이하/],
  ['--theme pink', /선택 가능: /],
  ['can-stop', /host 인수가 필요합니다/],
  ['statsu', /비슷한 이름: status/],
  ['completion tcsh', /shell 인수에 쓸 수 없는 값입니다\(tcsh\)\. 선택 가능: /],
  ['help node add', /^사용법: hpcha-tui node add.*공통 옵션:.*예:/s],
  ['start --phase x', /단계는 0/],
  ['maintenance sideways server1', /입력하십시오/],
])('responds to %s in Korean', async (line, wanted) => {
  const io = fakeIo({env: {LANG: 'ko_KR.UTF-8'}});
  await runProgram(line.split(' '), io);
  expect(io.out() + io.err()).toMatch(wanted);
});
