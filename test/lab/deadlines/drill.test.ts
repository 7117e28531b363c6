// The short drill tests: refusals, and a target that restores itself after the console was killed.

import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import {openScreen} from '../../screen/terminal.ts';
import {cli, program, startCli} from '../support/cli.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';
import {runnerPid, untilHolds} from '../support/drills.ts';

let world: DeployedLab;

beforeAll(async () => {
  world = await deployedLab();
}, 1_200_000);

describe('a lab-only drill', () => {
  it('is refused without lab: true, even with --override', async () => {
    const real = join(world.lab.paths.dir, 'not-a-lab.yaml');
    writeFileSync(real, readFileSync(world.config, 'utf8').replace('lab: true', 'lab: false'), {mode: 0o600});
    const words = ['drill', 'run', 'D14', '--yes', '--confirm', world.lab.name, '--reason', 'test', '--config', real];
    const {exitCode, stderr} = await cli(words);
    expect(exitCode).toBe(77);
    expect(stderr).toContain('lab: true');
    expect((await cli([...words, '--override', 'DrillLabOnly'])).exitCode).toBe(77);
    expect((await world.lab.status()).every(({power}) => power === 'on')).toBe(true);
  });

  it('must be confirmed with the cluster name, and a class P drill with the name of its target', async () => {
    const lab = await cli(['drill', 'run', 'D20', '--yes', '--config', world.config]);
    expect(lab.exitCode).toBe(77);
    expect(lab.stderr).toContain(`--confirm ${world.lab.name}`);
    const production = await cli(['drill', 'run', 'D11', '--yes', '--config', world.config]);
    expect(production.exitCode).toBe(77);
    expect(production.stderr).toMatch(/--confirm server[23]/);
  });
});

it('on a terminal a drill asks for the name of its target, and a wrong name changes nothing', async () => {
  const screen = await openScreen({command: [program, 'drill', 'run', 'D11', '--config', world.config]});
  onTestFinished(() => screen.close());
  await screen.see(/type server[23] to confirm:/, 60_000);
  screen.press('yes\r');
  expect(await screen.exited).toBe(77);
  await screen.see(/does not match server[23]; nothing was changed/);
});

describe('a drill whose console and Runner are killed in the middle', () => {
  it('is rolled back by its target automatically', async () => {
    const plan = await cli(['drill', 'run', 'D11', '--dry-run', '--json', '--config', world.config]);
    const target: string = JSON.parse(plan.stdout).target;
    const words = ['--yes', '--confirm', target, '--reason', 'killed', '--config', world.config];
    const run = startCli(['drill', 'run', 'D11', ...words]);
    await run.untilLine(/: observe/);
    const {runId, pid} = await runnerPid('drill', world.lab.name);
    process.kill(pid, 'SIGKILL');
    run.kill('SIGKILL');
    const isActive = 'systemctl is-active --quiet glusterd';
    expect((await world.lab.ssh(target, isActive)).exitCode).toBe(3);
    const restored = `until ${isActive} && grep -qs restored: /var/lib/hpcha/drill/${runId}/restore.log; do sleep 1; done`;
    expect((await world.lab.ssh(target, restored, {timeoutMs: 90_000})).exitCode).toBe(0);
    const left = await world.lab.ssh(
      target,
      `ls /run/hpcha | grep drill-; cat /var/lib/hpcha/drill/${runId}/restore.log`,
    );
    expect(left.stdout).toContain('restored: 0');
    expect(left.stdout).not.toContain(`drill-${runId}`);
    await untilHolds(
      'its lock to be called orphaned',
      async () => {
        return (await cli(['runs', 'release', runId, '--yes', '--config', world.config])).exitCode === 0;
      },
      60_000,
    );
  });
});
