// `health` when no controller has web services, which is neither ok nor an alarm, and when none can be reached.

import {expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import {runHealth} from '../../src/terminal/cli/health.ts';
import {configOf} from '../actions/support/cluster.ts';
import {fakeIo} from './fake-io.ts';

const off = configOf(3, {}, [{web: false}, {web: false}, {web: false}]);

async function health(options: Parameters<typeof runHealth>[1]): Promise<{code: number; said: string}> {
  let said = '';
  const nobody = (): never => {
    throw new Error('there is nothing to ask');
  };
  const code = await runHealth(
    {
      ...{config: off, now: () => 0, signal: new AbortController().signal, env: {}, stdoutIsTty: false},
      stdout: (text) => {
        said += text;
      },
      transport: {connection: nobody},
    },
    options,
  );
  return {code, said};
}

it('prints the table in Korean, and an unreachable controller as unreachable', async () => {
  const unreachable = (): never => {
    throw new HpchaError({code: 'unreachable', where: 'server1', what: 'no route'});
  };

  const io = fakeIo();
  const transport = {connection: unreachable};
  expect(
    await runHealth({...io, config: configOf(3), now: () => 0, transport}, {output: 'table', lang: 'ko'}),
  ).not.toBe(0);
  expect(io.out()).toMatch(/^서비스 +포트 +경로 +server1.*\nauth +5000 +\/api\/auth +접속 불가/);
});

it('queries no host and exits with 0 if the web services are disabled', async () => {
  expect(await health({output: 'table'})).toEqual({
    code: 0,
    said: 'The web services are not enabled on any controller. To use the portal, set services.web: true and run hpcha-tui start --phase 6.\n',
  });
  expect((await health({output: 'table', lang: 'ko'})).said).toMatch(/웹 서비스를 사용하는 컨트롤러가 없습니다/);
});

it('does not report disabled web services as ok', async () => {
  const {code, said} = await health({output: 'json'});
  expect(code).toBe(0);
  expect(JSON.parse(said)).toMatchObject({
    schema: 1,
    cluster: 'test',
    verdict: 'none',
    services: {},
    findings: [{code: 'WebNotEnabled', level: 'info'}],
  });
});
