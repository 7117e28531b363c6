// Breaks settings by hand on a real controller. Each must be reported, and repaired by its finding's remedy.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {acted, refusedFor} from '../lab/support/acts.ts';
import {statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {untilHolds} from '../lab/support/drills.ts';

let lab: Lab;

beforeAll(async () => {
  ({lab} = await deployedLab());
  await untilCalm(lab.config, 120_000);
});

const repair = ['start', '--start-phase', '1', '--end-phase', '5'];
const repairAndDiscardEdits = () => acted(lab.config, lab.name, ...repair, '--override', 'SettingsByHand:cluster');

afterAll(repairAndDiscardEdits);

async function on(host: string, command: string): Promise<void> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 60_000});
  if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stdout}${stderr}`);
}

const sed = (path: string, ...edits: readonly string[]) =>
  `sed -i ${edits.map((edit) => `-e '${edit}'`).join(' ')} ${path}`;

/** The commands that break each setting on server3, and the findings that report it. */
const broken: readonly (readonly [lint: string, command: string, codes: readonly string[]])[] = [
  [
    'L03',
    'f=$(grep -rlE "^wsrep_cluster_address" /etc/mysql); sed -i "s|^wsrep_cluster_address.*|wsrep_cluster_address = gcomm://|" $f',
    ['GaleraAddressEmpty'],
  ],
  [
    'L07 L08 L09',
    sed(
      '/etc/keepalived/keepalived.conf',
      's/^    state BACKUP/    state MASTER/',
      's/^    weight 0/    weight -20/',
      's|^    script .*|    script "systemctl is-active mariadb"|',
    ),
    ['VipNeverMovesOnFailure', 'VipCheckShallow'],
  ],
  [
    'L12',
    'f=/etc/redis/redis-6379.conf; p=$(awk \'$1=="requirepass"{gsub(/"/,"",$2);print $2}\' $f); for c in "maxmemory-policy allkeys-lru" "min-replicas-to-write 0"; do REDISCLI_AUTH=$p redis-cli config set $c; done',
    ['RedisMayEvict'],
  ],
  ['L13', 'mariadb -e "SET GLOBAL innodb_flush_log_at_trx_commit=0"', ['GaleraFlushOff']],
  ['L15', 'gluster volume set data_volume cluster.server-quorum-type none', ['GlusterOption']],
  ['L17', sed('/etc/fstab', 's/,backup-volfile-servers=[^,]*//'), ['GlusterMountOneServer']],
  [
    'L19',
    sed('/etc/slurm/slurm.conf', 's/^SlurmctldTimeout=.*/SlurmctldTimeout=120/'),
    ['SlurmTakeoverSlow', 'SlurmConfigDrift'],
  ],
];

async function codes(): Promise<readonly string[]> {
  return (await statusOf(lab.config)).status.findings.map(({code}) => code);
}

describe('configuration weaknesses', () => {
  const all = broken.flatMap(([, , expected]) => expected);

  it('are each reported by their own finding', async () => {
    for (const [, command] of broken) await on('server3', command);
    for (const code of all) await untilHolds(`${code} to be found`, async () => (await codes()).includes(code), 90_000);
  });

  it('are repaired by the phases that the findings name, once the operator agrees to discard the edits', async () => {
    const {status} = await statusOf(lab.config);
    for (const code of all) {
      const finding = status.findings.find((each) => each.code === code);
      expect(finding, code).toMatchObject({remedy: 'start'});
    }
    await refusedFor(lab.config, lab.name, repair, [/--override SettingsByHand:cluster/]);
    await repairAndDiscardEdits();
    await untilHolds(
      'the posture to be right again',
      async () => {
        const now = await codes();
        return all.every((code) => !now.includes(code));
      },
      120_000,
    );
    await untilCalm(lab.config, 120_000);
  });
});
