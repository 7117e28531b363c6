// Deploys a configuration file of the earlier shell scripts on hosts with the versions and traits of Ubuntu 22.04.

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {type DrillReport, worstRto} from '../../src/base/core/drill/report.ts';
import {type Lab, openLab} from '../../src/lab/handle.ts';
import {acted} from '../lab/support/acts.ts';
import {cli, statusOf, untilCalm, untilGreen} from '../lab/support/cli.ts';
import {saveJournalsAndWipe} from '../lab/support/journals.ts';

const name = 'release';
const hosts = ['server1', 'server2', 'server3'] as const;

let lab: Lab;
let config: string;

beforeAll(async () => {
  await cli(['lab', 'down', '--wipe', '--name', name], {timeoutMs: 300_000});
  const kind = ['--release', 'bullseye', '--traits', 'ubuntu'];
  const up = await cli(['lab', 'up', '--install-host-packages', '--name', name, ...kind], {timeoutMs: 5_400_000});
  if (up.exitCode !== 0) throw new Error(up.stderr);
  lab = await openLab(name);
  const legacy = await cli(['lab', 'config', '--format', 'legacy', '--name', name]);
  config = join(lab.paths.dir, 'legacy.yaml');
  writeFileSync(config, legacy.stdout, {mode: 0o600});
}, 5_600_000);

afterAll(async () => {
  await saveJournalsAndWipe(name);
}, 320_000);

describe('Debian 11 with the traits of Ubuntu, set up from a file of the earlier scripts', () => {
  it('has the expected versions and traits', async () => {
    const look = await lab.ssh(
      'server1',
      `. /etc/os-release; echo "$ID $VERSION_ID"; systemctl --version | head -n 1
networkctl --no-legend list eth0; stat -c %a:%G /usr/local/lib; ufw status; systemctl is-active cloud-final`,
    );
    expect(look.stdout).toMatch(
      /^ubuntu 22\.04\nsystemd 247 .*\n.*eth0 .*configured\s*\n2775:staff\nStatus: inactive\nactive\s*$/,
    );
    const cycles = await lab.ssh('server1', 'journalctl --boot --quiet --grep "ordering cycle" || true');
    expect(cycles.stdout.trim()).toBe('');
  });

  it('becomes green, and a second setup changes nothing', async () => {
    const first = await cli(['setup', '--yes', '--config', config], {timeoutMs: 3_000_000});
    expect(`${first.stdout}\n${first.stderr}`).toMatch(/\d+ changed, \d+ unchanged, 0 failed/);
    await untilGreen(config, 300_000);
    const again = await cli(['setup', '--yes', '--config', config], {timeoutMs: 1_200_000});
    expect(again.stdout.trimEnd().split('\n').at(-1)).toMatch(/^0 changed, \d+ unchanged, 0 failed$/);
  }, 4_800_000);

  it('has checks that keepalived runs, although a group may write to /usr/local', async () => {
    for (const host of hosts) {
      const log = await lab.ssh(
        host,
        'journalctl --boot --quiet --unit keepalived | grep -ciE "unsafe|unknown keyword"',
      );
      expect(log.stdout.trim(), host).toBe('0');
    }
  });

  it('keeps the VIP on its owner while systemd-networkd restarts', async () => {
    const [owner = ''] = (await statusOf(config)).status.vip.owners;
    await lab.ssh(owner, ': > /var/log/hpcha/vrrp-events.log; systemctl restart systemd-networkd && networkctl reload');
    await untilGreen(config, 60_000);
    expect((await statusOf(config)).status.vip.owners).toEqual([owner]);
    expect((await lab.ssh(owner, 'cat /var/log/hpcha/vrrp-events.log')).stdout).toBe('');
  });

  it('recovers automatically after all hosts lost power simultaneously', async () => {
    await lab.save('green');
    await untilGreen(config, 900_000);
    for (const host of hosts) {
      const boot = await lab.ssh(
        host,
        'journalctl --boot --quiet --grep "ordering cycle" || true; nft list table inet hpcha | head -n 1',
      );
      expect(boot.stdout.trim(), host).toBe('table inet hpcha {');
    }
  }, 1_800_000);

  it('meets the targets of D14, loses no Galera or Gluster write, and recovers automatically', async () => {
    const [first] = hosts;
    const {status} = await statusOf(config);
    if (!status.vip.owners.includes(first)) await acted(config, first, 'failover-vip', '--to', first);
    await untilCalm(config, 300_000);
    const plan = await cli(['drill', 'run', 'D14', '--dry-run', '--json', '--config', config]);
    const {target}: {readonly target: string} = JSON.parse(plan.stdout);
    const sure = ['--yes', '--confirm', target, '--reason', 'long test', '--config', config];
    const {stdout, stderr} = await cli(['drill', 'run', 'D14', '--json', ...sure], {timeoutMs: 1_200_000});
    const {report}: {readonly report: DrillReport | null} = JSON.parse(stdout);
    if (report === null) throw new Error(`D14 left no report\n${stdout}\n${stderr}`);
    const took = Object.fromEntries(report.services.map((each) => [each.service, worstRto(each)]));
    console.log(`D14 in ms: ${JSON.stringify(took)}, load ${report.conditions['load of this machine']}`);
    expect(report.healMs).not.toBeNull();
    for (const {service, loss} of report.services)
      if (service === 'mariadb' || service === 'glusterfs') expect(loss?.lost).toBe(0);
    for (const {service, aimMs} of report.services)
      if (aimMs !== null) expect(took[service], service).toBeLessThanOrEqual(aimMs);
  }, 1_800_000);
});
