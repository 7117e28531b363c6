// Runs the example of CONTRIBUTING.md#add-a-finding. It needs its own process, because tests share their modules.

import {join} from 'node:path';
import {execa} from 'execa';
import {expect, it} from 'vitest';

it('a new finding for an existing probe needs one record in one file', async () => {
  const {stdout} = await execa(process.execPath, [join(import.meta.dirname, 'with-example.ts')]);
  expect(JSON.parse(stdout)).toMatchObject({
    raised: [{level: 'warning', service: 'host', where: 'server2', params: {load: 90}}],
    verdict: {level: 'warning', controllers: {server1: {level: 'ok'}, server2: {level: 'warning'}}},
    english: expect.stringMatching(/The load on server2 is 90.*Find the busy process/s),
    korean: expect.stringContaining('server2의 부하가 90입니다'),
    followsGluster: [true],
    reference: expect.stringMatching(/finding \(warning\).*exceeds 10 per CPU/s),
  });
});
