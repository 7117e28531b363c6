// When a controller loses power, `status` and the console report it in time, and the cluster recovers automatically.

import {afterAll, beforeAll, describe, expect, it, vi} from 'vitest';
import {openScreen, type ScreenTest} from '../../screen/terminal.ts';
import {cli, program, statusOf, untilGreen} from '../support/cli.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';
import {withHungSshd} from '../support/machines.ts';

let world: DeployedLab;
let watching: ScreenTest;

beforeAll(async () => {
  world = await deployedLab();
  watching = await openScreen({command: [program, '--watch', '--config', world.config]});
  await watching.see(/✔ ok · fault tolerance: 1 controller[\s\S]*q quit/, 60_000);
}, 1_200_000);

afterAll(async () => {
  watching?.close();
  const machines = await world.lab.status();
  for (const machine of machines) if (machine.power !== 'on') await world.lab.poweron(machine.name);
});

const services = ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'];
const isLoss = (verdict: string | undefined): boolean => verdict === 'warning' || verdict === 'critical';

async function lossOnScreen(): Promise<{readonly tookMs: number; readonly firstLine: string}> {
  const since = performance.now();
  const lines = await watching.see(/[?✖] server3 [\s\S]*stale/, 10_000);
  return {tookMs: performance.now() - since, firstLine: lines[0] ?? ''};
}

function expectServer3Down({code, status}: Awaited<ReturnType<typeof statusOf>>): void {
  expect([1, 2]).toContain(code);
  expect(['warning', 'critical']).toContain(status.verdict);
  const about = status.findings.filter((finding) => finding.where === 'server3' || finding.what.includes('server3'));
  for (const service of services) {
    expect(
      about.some((finding) => finding.service === service),
      `${service}: ${about.map((finding) => finding.code).join(', ')}`,
    ).toBe(true);
    expect(isLoss(status.services[service]?.verdict), service).toBe(true);
  }
  expect(status.controllers['server3']?.reach).toBe('lost');
  expect(status.tolerance['cluster']).toBe(0);
  expect(status.vip.owners).toEqual([expect.stringMatching(/^server[12]$/)]);
}

it('status reports a controller with a hung sshd within 6 s', async () => {
  const {code, status, tookMs} = await withHungSshd(world.lab, 'server2', () => statusOf(world.config));
  expect(tookMs).toBeLessThan(6000);
  // Its peers still reach it, so its state is known.
  expect(code).toBe(1);
  expect(status.findings).toContainEqual(expect.objectContaining({code: 'ManagementPathLost', where: 'server2'}));
});

describe('after lab poweroff server3', () => {
  it('console and status report it within 6 s, every service is degraded, and one other controller holds the VIP', async () => {
    await world.lab.poweroff('server3');
    const [screen, first] = await Promise.all([lossOnScreen(), statusOf(world.config)]);
    expect(screen.tookMs).toBeLessThan(6000);
    expect(screen.firstLine).not.toMatch(/✔ ok/);
    expect(first.tookMs).toBeLessThan(6000);
    // The peers need their own timeouts to confirm the loss. They get 15 s, plus the 6 s of the last `status`.
    await vi.waitFor(async () => expectServer3Down(await statusOf(world.config)), {timeout: 21_000, interval: 100});
  });

  it('the console keeps running and opens the page of a degraded service', async () => {
    await watching.see(/fault tolerance: 0[\s\S]*server3 (is|has been) down or isolated/, 30_000);
    watching.press('2');
    await watching.see(/ mariadb .*2 of 3 Synced/);
    watching.press('\x1b');
  });

  it('the console with --watch starts no run on 5,000 keys and pastes while the controller boots', async () => {
    const booted = world.lab.poweron('server3');
    const before = (await cli(['runs', 'list', '--json'])).stdout;
    const keys = [...'yoprjkGgftacsn1234567? yyoopp', '\r', '\x1b', '\t', '\x7f', '\x1b[A', '\x1b[B'];
    const chunks = ['\x1b[200~yopy\r\x1b[201~', `${'hpchatest'}\r`];
    for (let round = 0; round < 50; round += 1) {
      for (let key = 0; key < 100; key += 1) {
        const index = (round * 7919 + key * 104_729) % (keys.length * 12);
        watching.press(keys[index % keys.length] ?? 'j');
        if (index === 0) watching.press(chunks[round % chunks.length] ?? '');
        // The keys are sent one by one, because the console ignores dangerous keys in pasted text.
        await new Promise((resolve) => {
          setTimeout(resolve, 2);
        });
      }
      expect(watching.grid().join('\n')).toMatch(/WATCH ONLY/);
    }
    expect((await cli(['runs', 'list', '--json'])).stdout).toBe(before);
    await booted;
  });

  it('the cluster recovers automatically after poweron', async () => {
    const status = await untilGreen(world.config, 180_000);
    expect(status.controllers['server3']?.reach).toBe('seen');
    await watching.see(/✔ ok · fault tolerance: 1 controller/, 30_000);
  });
});
