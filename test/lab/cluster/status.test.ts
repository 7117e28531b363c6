// What `status` reports on real controllers. test/lab/deadlines asserts how quickly.

import {spawn} from 'node:child_process';
import {mkdtempSync, rmSync, statSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {beforeAll, expect, it, onTestFinished} from 'vitest';
import {cli, program, statusOf, untilGreen} from '../support/cli.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';
import {withHungSshd} from '../support/machines.ts';

let world: DeployedLab;
const keeping = () => ['status', '--json', '--keep', '--config', world.config];
const keptStatus = async () => JSON.parse((await cli(keeping())).stdout.split('\n')[0] ?? '');

beforeAll(async () => {
  world = await deployedLab();
});

it('status shows that users can log in, submit and run jobs, store files and use the databases', async () => {
  await expect
    .poll(async () => (await statusOf(world.config)).status.users, {timeout: 120_000, interval: 3000})
    .toEqual({login: 'ok', submit: 'ok', run: 'ok', store: 'ok', database: 'ok'});
});

it.each(['bin/hpcha-tui', 'dist/package/hpcha-tui'])(
  '%s status stores its code cache once and reuses it',
  async (file) => {
    const env = {XDG_CACHE_HOME: mkdtempSync(join(tmpdir(), 'hpcha-cache-'))};
    onTestFinished(() => rmSync(env.XDG_CACHE_HOME, {recursive: true}));
    const cacheAfterStatus = async () => {
      const {stdout} = await execa(file, ['status', '--json', '--config', world.config], {env, reject: false});
      expect(JSON.parse(stdout)).toHaveProperty('verdict');
      return statSync(join(env.XDG_CACHE_HOME, 'hpcha-tui/status.code-cache')).ino;
    };
    expect(await cacheAfterStatus()).toBe(await cacheAfterStatus());
  },
);

it('status --keep returns a cached status with its age, but queries again after a fault', async () => {
  const keeper = spawn(program, keeping(), {stdio: 'ignore', env: {...process.env, HPCHA_KEEPER: '1'}});
  onTestFinished(() => void keeper.kill());
  await expect
    .poll(keptStatus, {timeout: 90_000, interval: 1000})
    .toMatchObject({verdict: 'ok', evidenceAgeMs: expect.any(Number)});
  await world.lab.ssh('server3', 'systemctl stop redis-sentinel');
  const seen = await keptStatus().finally(() => world.lab.ssh('server3', 'systemctl start redis-sentinel'));
  keeper.kill();
  expect([seen.verdict, seen.evidenceAgeMs]).toEqual(['warning', undefined]);
  await untilGreen(world.config, 60_000);
}, 180_000);

it('status reports a controller with a hung sshd as a lost management path', async () => {
  const {code, status} = await withHungSshd(world.lab, 'server2', () => statusOf(world.config));
  expect(status.findings).toContainEqual(expect.objectContaining({code: 'ManagementPathLost', where: 'server2'}));
  expect(code, JSON.stringify(status.findings.map(({level, what}) => `${level} ${what}`))).toBe(1);
});
