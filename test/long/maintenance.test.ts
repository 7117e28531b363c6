// Moving everything onto one controller, taking it out of service while it carries everything, and bringing it back: on real controllers.

import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {act, acted, refusedFor} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {untilHolds} from '../lab/support/drills.ts';
import {on} from '../lab/support/run-on.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
  await untilCalm(lab.config, 120_000);
});

async function line(service: string): Promise<string> {
  return (await statusOf(lab.config)).status.services[service]?.line ?? '';
}

type Places = {readonly vip: string; readonly slurm: string; readonly redis: string};

async function places(): Promise<Places> {
  const {status} = await statusOf(lab.config);
  return {
    vip: status.vip.owners.join('+'),
    slurm: /active on (\w+)/.exec(status.services['slurm']?.line ?? '')?.[1] ?? '?',
    redis: /master (\S+?),/.exec(status.services['redis']?.line ?? '')?.[1] ?? '?',
  };
}

async function settledAt(wanted: Partial<Places>): Promise<void> {
  let seen: Places | null = null;
  const same = async (): Promise<boolean> => {
    seen = await places();
    const now: Readonly<Record<string, string>> = seen;
    return Object.entries(wanted).every(([key, host]) => now[key] === host);
  };
  await untilHolds(JSON.stringify(wanted), same, 60_000).catch((error: unknown) => {
    throw new Error(`seen ${JSON.stringify(seen)}`, {cause: error});
  });
}

describe('aligning the VIP and the active slurmctld', () => {
  it('moves the VIP to the active slurmctld, and refuses a second time', async () => {
    const {slurm} = await places();
    const other = slurm === 'server3' ? 'server2' : 'server3';
    if ((await places()).vip !== other) await acted(lab.config, other, 'failover-vip', '--to', other);
    await acted(lab.config, slurm, 'align-primary');
    await settledAt({vip: slurm, slurm});
    const again = await act(lab.config, slurm, 'align-primary');
    expect(again.exitCode).toBe(77);
    expect(again.stderr).toMatch(/are already on \S+/);
  });

  it('moves both to the named controller and back', async () => {
    const other = (await places()).slurm === 'server2' ? 'server3' : 'server2';
    await acted(lab.config, other, 'align-primary', '--to', other);
    await settledAt({vip: other, slurm: other});
    await acted(lab.config, 'server1', 'align-primary', '--to', 'server1');
    await settledAt({vip: 'server1', slurm: 'server1'});
    await untilCalm(lab.config, 120_000);
  });

  it('undoes a switchover of Slurm: slurmctld moves back to the first controller', async () => {
    const result = await acted(lab.config, 'server2', 'takeover-slurm', '--to', 'server2');
    await settledAt({slurm: 'server2'});
    const run = /run ([0-9a-f]{6})/.exec(`${result.stdout}${result.stderr}`)?.[1] ?? '';
    await acted(lab.config, 'server2', 'undo', '--run', run);
    await settledAt({slurm: 'server1'});
    await untilCalm(lab.config, 120_000);
  });
});

describe('maintenance of the controller with all active roles', () => {
  it('moves the roles, stops its daemons, keeps all services available, and refuses a second controller', async () => {
    if ((await places()).redis !== 'server1') await acted(lab.config, 'server1', 'switch-redis', '--to', 'server1');
    await settledAt({vip: 'server1', slurm: 'server1', redis: 'server1'});
    const preview = await cli(['can-stop', 'server1', '--config', lab.config]);
    expect(preview.stdout).toMatch(/VIP moves to/);
    expect(preview.exitCode).toBe(1);
    await acted(lab.config, 'server1', 'maintenance', 'on', 'server1');
    let now = await places();
    const others = /^server[23]$/;
    await untilHolds(
      'everything on the others',
      async () => {
        now = await places();
        return [now.vip, now.slurm, now.redis].every((host) => others.test(host));
      },
      60_000,
    );
    await untilHolds('Galera of two', async () => /2 of 3 Synced, Primary/.test(await line('mariadb')), 60_000);
    const left = await lab.ssh('server1', 'pgrep -lx "mariadbd|glusterfsd|glusterd|slurmctld|redis-server" || true');
    expect(left.stdout).toBe('');
    const second = await act(lab.config, 'server2', 'maintenance', 'on', 'server2');
    expect(second.exitCode).toBe(77);
    expect(second.stderr).toMatch(/Galera would be left with 1 of 2/);
    expect(second.stderr).toMatch(/bricks, below its quorum/);
  });

  it('refuses the operations that need its services', async () => {
    const {name} = await lab.state();
    await refusedFor(lab.config, name, ['setup'], [/server1 is in maintenance/]);
    await refusedFor(lab.config, name, ['heal-gluster'], [/glusterd is stopped/]);
  });

  it('starts a stopped service on another controller with the remedy that status names', async () => {
    await on(lab, 'server3', 'systemctl stop redis-sentinel');
    const {findings} = (await statusOf(lab.config)).status;
    expect(findings.filter(({remedy}) => remedy === 'start')).toEqual([]);
    expect(findings).toContainEqual(expect.objectContaining({where: 'server3', remedy: 'start --degraded'}));
    await acted(lab.config, (await lab.state()).name, 'start', '--degraded');
    expect(await on(lab, 'server3', 'systemctl is-active redis-sentinel')).toBe('active');
  });

  it('ends with maintenance off, after which the cluster recovers automatically', async () => {
    await acted(lab.config, 'server1', 'maintenance', 'off', 'server1');
    await untilCalm(lab.config, 180_000);
    const masked = await lab.ssh('server1', 'systemctl list-unit-files --state=masked-runtime --no-legend');
    expect(masked.stdout).toBe('');
  });
});

it.each(['hpcha-etcd', 'hpcha-slurm-store'])('no other controller may stop while %s is down on one', async (unit) => {
  await untilCalm(lab.config, 120_000);
  const canStop = (host: string) => cli(['can-stop', host, '--config', lab.config]);
  await on(lab, 'server3', `systemctl stop ${unit}`);
  onTestFinished(async () => void (await on(lab, 'server3', `systemctl start ${unit}`)));
  await expect
    .poll(() => canStop('server2'), {timeout: 60_000})
    .toMatchObject({exitCode: 2, stdout: expect.stringContaining('Slurm would stop')});
  await refusedFor(lab.config, 'server2', ['maintenance', 'on', 'server2'], [/Slurm would stop/]);
  await expect.poll(() => canStop('server3'), {timeout: 60_000}).toMatchObject({exitCode: 1});
});

it('maintenance off succeeds although the first login to another controller is slow', async () => {
  await untilCalm(lab.config, 120_000);
  const delayOnce = `flock /run/slow-login sh -c '[ ! -e /etc/ssh/sshrc ] || sleep 4; rm -f /etc/ssh/sshrc'\n`;
  expect((await lab.ssh('server2', 'cat >/etc/ssh/sshrc', {input: delayOnce})).exitCode).toBe(0);
  const confirmed = ['--yes', '--confirm', 'server1', '--reason', 'a long test', '--config', lab.config];
  const {exitCode, stderr} = await cli(['maintenance', 'off', 'server1', ...confirmed], {timeoutMs: 300_000});
  expect(exitCode, stderr).toBe(0);
});
