// Runs every drill. One of each class also runs with its console killed, and with ssh blocked.

import {randomInt} from 'node:crypto';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {drills} from '../../src/actions/drills/catalogue.ts';
import {gatherActiveRoles} from '../lab/support/active-roles.ts';
import {cli, startCli} from '../lab/support/cli.ts';
import {type DeployedLab, deployedLab} from '../lab/support/deployed-lab.ts';
import {runnerPid, untilHolds} from '../lab/support/drills.ts';
import {drillsOn} from './support/drill-runs.ts';
import {casesOfThisPart, isInThisPart} from './support/parts.ts';

let world: DeployedLab;
const {untilWell, confirmOf, run} = drillsOn(() => world.config);

beforeAll(async () => {
  world = await deployedLab();
}, 1_200_000);

afterAll(async () => {
  for (const machine of await world.lab.status()) if (machine.power !== 'on') await world.lab.poweron(machine.name);
});

/** The drill's restore script has finished on the target, and has removed its marker. */
const restored = (runId: string): string =>
  `test ! -e /run/hpcha/drill-${runId} && grep -q "restored: 0" /var/lib/hpcha/drill/${runId}/restore.log`;

/** The drills whose targets undo the fault automatically. After D20, a node must be chosen for the bootstrap. */
const selfRestoring = drills.filter(({id}) => !['D14', 'D19', 'D20'].includes(id));

/**
 * All drills share the restore timer, and the run of every drill proves its restore script. So each run draws one drill
 * of each class for the interruptions. HPCHA_TEST_DRILLS=D01,D05 names them instead.
 */
const interrupted =
  process.env['HPCHA_TEST_DRILLS']?.split(',').map((id) => selfRestoring.find((drill) => drill.id === id)) ??
  [...Map.groupBy(selfRestoring, (drill) => drill.class).values()].map((list) => list[randomInt(list.length)]);
const scripted = casesOfThisPart(interrupted).map(({id, class: kind}) => ({id, kind}));

/** Starts the drill, and resolves while its fault is active. */
async function inTheMiddle(id: string) {
  await untilWell();
  const started = startCli(['drill', 'run', id, ...(await confirmOf(id))]);
  await started.untilLine(/: observe/);
  const {runId, pid} = await runnerPid('drill', world.lab.name);
  return {started, runId, pid, targets: await targetsOf(runId)};
}

async function untilReleased(runId: string): Promise<void> {
  await untilHolds(
    'its lock to be released',
    async () => (await cli(['runs', 'release', runId, '--yes', '--config', world.config])).exitCode === 0,
    90_000,
  );
}

/** The controllers that have the drill's directory and a restore script. */
async function targetsOf(runId: string): Promise<readonly string[]> {
  const hosts = ['server1', 'server2', 'server3'];
  const found = await Promise.all(
    hosts.map(async (host) => {
      const look = await world.lab.ssh(host, `test -e /var/lib/hpcha/drill/${runId}/restore.sh`);
      return look.exitCode === 0 ? [host] : [];
    }),
  );
  return found.flat();
}

const slurmctldCounts = () =>
  Promise.all(
    ['server1', 'server2', 'server3'].map(async (host) =>
      (await world.lab.ssh(host, 'pgrep -cx slurmctld')).stdout.trim(),
    ),
  );

describe('a drill whose console and Runner are killed in the middle', () => {
  it.each(scripted)('$id (class $kind) is rolled back by its target automatically', async ({id}) => {
    const {started, runId, pid, targets} = await inTheMiddle(id);
    process.kill(pid, 'SIGKILL');
    started.kill('SIGKILL');
    expect(targets).toHaveLength(1);
    const [target = ''] = targets;
    await untilHolds(
      `${id} to be taken back`,
      async () => (await world.lab.ssh(target, restored(runId))).exitCode === 0,
      180_000,
    );
    await untilReleased(runId);
    await untilWell();
  });

  it.runIf(isInThisPart(2))('D14: a separate local process powers the controller on again', async () => {
    await untilWell();
    const started = startCli(['drill', 'run', 'D14', ...(await confirmOf('D14'))]);
    await started.untilLine(/: observe/);
    const {runId, pid} = await runnerPid('drill', world.lab.name);
    process.kill(pid, 'SIGKILL');
    started.kill('SIGKILL');
    const allOn = async () => (await world.lab.status()).every(({power}) => power === 'on');
    expect(await allOn()).toBe(false);
    await untilHolds('the power to be given back', allOn, 180_000);
    await untilReleased(runId);
    await untilWell();
  });
});

/** ssh stays blocked for this much longer than the restore timer's delay. */
const cutSeconds = 90;
const cutSsh = `set -e
nft -f - <<'RULES'
table inet hpcha_test_cut {
  chain input { type filter hook input priority -310; policy accept; tcp dport 22 drop; }
}
RULES
systemd-run --quiet --collect --on-active=${cutSeconds} nft delete table inet hpcha_test_cut`;

describe('a drill whose own ssh to its target is cut in the middle', () => {
  it.each(scripted)('$id (class $kind) is rolled back by its target while the target is unreachable', async ({id}) => {
    const {started, runId, targets} = await inTheMiddle(id);
    const [target = ''] = targets;
    // The command cuts its own connection, so its result is meaningless.
    await world.lab.ssh(target, cutSsh, {timeoutMs: 5_000}).catch(() => undefined);
    // The drill may pass or fail, because the console can reconnect and continue measuring.
    await started.ended;
    // Only the timer can have restored the host. Its unit's result is checked, because a reconnecting Runner deletes
    // its log.
    const byItself = `journalctl --quiet UNIT=hpcha-drill-${runId}-restore.service | grep -qE "Deactivated successfully|Succeeded"`;
    await untilHolds(
      `${id} to be taken back`,
      async () => (await world.lab.ssh(target, `${byItself} && test ! -e /run/hpcha/drill-${runId}`)).exitCode === 0,
      (cutSeconds + 120) * 1_000,
    );
    await untilWell();
  });
});

describe('every drill of the catalogue', () => {
  for (const {id} of casesOfThisPart(drills)) {
    it(`${id} is carried out, heals, and loses nothing of Galera or Gluster`, async () => {
      await untilWell();
      // D14 powers off the owner of the VIP, which is worst if that controller has all active roles.
      if (id === 'D14') await gatherActiveRoles(world.config).then(untilWell);
      const {healMs, services, findings} = await run(id);
      expect(findings.filter(({code}) => code === 'DrillAborted' || code === 'DrillNotHealed')).toEqual([]);
      expect(healMs).not.toBeNull();
      for (const {service, loss} of services)
        if (service === 'mariadb' || service === 'glusterfs') expect(loss, service).toMatchObject({lost: 0});
      expect(findings.filter(({code}) => code === 'DrillUnexpectedWrites' || code === 'DrillNotRefused')).toEqual([]);
      if (id === 'D14') expect((await slurmctldCounts()).toSorted()).toEqual(['0', '0', '1']);
    });
  }
});
