// The fault and the repair of each recorded incident.

import {setTimeout as hold} from 'node:timers/promises';
import type {Fault} from '../../src/actions/drills/faults.ts';
import {fillDisk, freezeUnit, killUnit, partition, stopUnit} from '../../src/actions/drills/faults.ts';
import {killSlurmctld} from '../../src/actions/drills/service-faults.ts';
import type {Lab} from '../../src/lab/handle.ts';

export type SceneContext = {
  readonly lab: Lab;
  readonly vip: string;
  /** Roles when the scene begins. */
  readonly owner: string;
  readonly others: readonly [string, string];
  readonly redisMaster: string;
  address(host: string): string;
  /** Rejects where the script fails. */
  on(host: string, script: string): Promise<void>;
  /** Runs an hpcha-tui command with confirmation. */
  order(...words: readonly string[]): Promise<void>;
};

type Scene = (stage: SceneContext) => Promise<void>;

const all = ['server1', 'server2', 'server3'] as const;

async function during(
  stage: SceneContext,
  host: string,
  {inject, restore}: Fault,
  meanwhile: number | (() => Promise<void>),
): Promise<void> {
  await stage.on(host, inject);
  await (typeof meanwhile === 'number' ? hold(meanwhile * 1000) : meanwhile());
  await stage.on(host, restore);
}

async function whilePoweredOff({lab}: SceneContext, host: string, meanwhile: () => Promise<void>): Promise<void> {
  await lab.poweroff(host);
  await meanwhile();
  await lab.poweron(host);
}

const secondAddress = ({vip}: SceneContext): Fault => ({
  inject: `ip addr add ${vip}/32 dev lo`,
  restore: `ip addr del ${vip}/32 dev lo`,
});

/** The rule removes itself, because nothing can log in while it is active. */
const noSsh = (seconds: number): string =>
  `systemd-run --quiet sh -c 'sleep 1; nft "add table inet scene; add chain inet scene in { type filter hook input priority -300; }; add rule inet scene in tcp dport 22 drop"; sleep ${seconds}; nft delete table inet scene'`;

export const scenes: Readonly<Record<string, Scene>> = {
  'power-off-owner': (stage) => whilePoweredOff(stage, stage.owner, () => hold(25_000)),
  'mariadb-killed': (stage) => during(stage, stage.others[1], killUnit('mariadb'), 8),
  'mariadb-stopped-on-owner': (stage) => during(stage, stage.owner, stopUnit('mariadb'), 10),
  'redis-master-killed': (stage) => during(stage, stage.redisMaster, killUnit('redis-server'), 10),
  'slurmctld-killed': (stage) => during(stage, 'server1', killSlurmctld(), 20),
  'slurmdbd-stopped': (stage) => during(stage, 'server1', stopUnit('slurmdbd'), 8),
  'redis-master-frozen': (stage) => during(stage, stage.redisMaster, freezeUnit('redis-server'), 14),
  'sentinel-stopped': (stage) => during(stage, 'server3', stopUnit('redis-sentinel'), 6),
  'glusterd-stopped': (stage) => during(stage, 'server2', stopUnit('glusterd'), 8),
  'brick-killed': (stage) =>
    during(
      stage,
      'server3',
      {
        inject: 'kill "$(cat /run/gluster/vols/*/*-brick.pid)"',
        restore: 'gluster --mode=script volume start data_volume force',
      },
      22,
    ),
  'nginx-stopped': (stage) => during(stage, stage.others[0], stopUnit('nginx'), 12),
  'keepalived-killed': (stage) => {
    const {inject, restore} = killUnit('keepalived');
    const frozen = `systemctl kill -s STOP keepalived\n${inject}`;
    return during(stage, stage.owner, {inject: frozen, restore: `ip addr del ${stage.vip}/24 dev eth0\n${restore}`}, 8);
  },
  'address-twice': (stage) => during(stage, stage.others[0], secondAddress(stage), 6),
  'two-services-at-once': (stage) =>
    during(stage, 'server2', stopUnit('slurmdbd'), () => during(stage, 'server3', killUnit('redis-sentinel'), 8)),
  'ssh-lost-to-one': async (stage) => {
    await stage.on('server2', noSsh(15));
    await hold(17_000);
  },
  'ssh-lost-to-all': async (stage) => {
    await Promise.all(all.map((host) => stage.on(host, noSsh(15))));
    await hold(17_000);
  },
  'ordered-failover': (stage) => stage.order('failover-vip', '--to', stage.others[0]),
  'ordered-redis-switch': (stage) =>
    stage.order('switch-redis', '--to', all.find((host) => host !== stage.redisMaster) ?? ''),
  'ordered-galera-restart': (stage) => stage.order('restart-galera'),
  'ordered-maintenance': async (stage) => {
    await stage.order('maintenance', 'on', 'server3');
    await hold(5000);
    await stage.order('maintenance', 'off', 'server3');
  },
  'ordered-setup': async (stage) => {
    await stage.on(
      'server2',
      'for f in /etc/mysql/mariadb.conf.d/70-hpcha.cnf /etc/keepalived/keepalived.conf; do echo "# by hand" >>$f; done',
    );
    await stage.order('setup');
  },
  partition: (stage) => during(stage, 'server3', partition(['server1', 'server2'].map(stage.address)), 22),
  'link-flaps': async ({lab}) => {
    for (let turn = 0; turn < 3; turn += 1) {
      await lab.cut('server3');
      await hold(7000);
      await lab.mend('server3');
      await hold(7000);
    }
  },
  'disk-stalls': (stage) =>
    stage.on('server2', 'for turn in 1 2 3; do fsfreeze -f /data; sleep 6; fsfreeze -u /data; sleep 1; done'),
  'disk-full': (stage) => during(stage, 'server3', fillDisk('/var/lib/mysql', 100), 22),
  'power-off-and-mariadb-killed': (stage) =>
    whilePoweredOff(stage, 'server1', async () => {
      await hold(12_000);
      await during(
        stage,
        'server2',
        {...killUnit('mariadb'), restore: 'systemctl unmask --runtime mariadb; systemctl start --no-block mariadb'},
        10,
      );
    }),
  'power-off-and-address-twice': (stage) =>
    whilePoweredOff(stage, stage.owner, async () => {
      await hold(2000);
      await during(stage, stage.others[1], secondAddress(stage), () =>
        during(stage, stage.others[0], secondAddress(stage), 10),
      );
    }),
  'ordered-stop-and-start': async (stage) => {
    await stage.order('stop');
    await hold(5000);
    await stage.order('start');
  },
  'all-databases-killed': async (stage) => {
    await Promise.all(all.map((host) => stage.on(host, killUnit('mariadb').inject)));
    await hold(8000);
    await Promise.all(all.map((host) => stage.on(host, 'systemctl unmask --runtime mariadb')));
    await stage.order('bootstrap-galera');
  },
  'power-cut-of-all': ({lab}) => lab.save('power-cut'),
};
