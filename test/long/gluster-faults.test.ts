// The volume under partitions and power failures: it recovers without an operator and loses no acknowledged write.

import {readFileSync} from 'node:fs';
import {setTimeout as holdFor} from 'node:timers/promises';
import {afterAll, afterEach, beforeAll, describe, expect, it} from 'vitest';
import {act, acted} from '../lab/support/acts.ts';
import {statusOf, untilGreen} from '../lab/support/cli.ts';
import {untilHolds} from '../lab/support/drills.ts';
import {saveJournalsAndWipe} from '../lab/support/journals.ts';
import {brick, controllers, deployGlusterLab, type GlusterLab, mount, node} from './support/gluster-lab.ts';

const namedLab = process.env['HPCHA_TEST_LAB'];
const name = namedLab ?? 'hpchagluster';
const runId = Date.now().toString(36);
let gluster: GlusterLab;

beforeAll(async () => {
  gluster = await deployGlusterLab(name);
});

afterEach(() => gluster.stopLoad());

afterAll(async () => {
  if (namedLab !== undefined) return;
  await saveJournalsAndWipe(name);
});

/** The writers run on the compute node, which keeps its power and so remembers what was acknowledged. */
async function underLoad(scenario: string, fault: () => Promise<void>): Promise<void> {
  const directory = `${scenario}-${runId}`;
  await gluster.startLoad(node, 'slurm', directory, 'state');
  await gluster.startLoad(node, 'rename', directory, 'renamed');
  for (const host of controllers) await gluster.startLoad(host, 'read', directory);
  await fault();
  await gluster.stopLoad();
  await gluster.untilRecovered(directory);
  for (const file of ['state', 'renamed']) {
    const acknowledged = Number(await gluster.on(node, `tail -n 1 /run/acknowledged-${file}`));
    // Slurm's sequence has a moment without the file, in which the last acknowledged version is FILE.old.
    const found = await gluster.on(node, `cd ${mount}/${directory} && { cat ${file} || cat ${file}.old; }`);
    expect(Number(found), file).toBeGreaterThanOrEqual(acknowledged);
  }
}

async function powerOn(hosts: readonly string[]): Promise<void> {
  for (const host of hosts) await gluster.lab.poweron(host);
}

/** After a restart of a brick, a client may write to the other bricks before it has connected to that one again. */
function untilHealed(): Promise<void> {
  return gluster.until('server1', "[ $(gluster volume heal data_volume info | grep -c '^Number of entries: 0') = 3 ]");
}

function changeGfid(host: string, path: string): Promise<string> {
  const program = readFileSync(new URL('support/change-gfid.py', import.meta.url), 'utf8');
  return gluster.on(host, `python3 - ${brick} '${path}'`, program);
}

describe('partitions', () => {
  it('heals after server1 and server2 wrote to one directory while they could not reach each other', async () => {
    const directory = `partial-${runId}`;
    const peer = await gluster.on('server2', "hostname -i | cut -d' ' -f1");
    const rules = `table inet partition {
      chain input { type filter hook input priority -50; ip saddr ${peer} drop; }
      chain output { type filter hook output priority -50; ip daddr ${peer} drop; }
    }\n`;
    await gluster.startLoad('server1', 'slurm', directory, 'state');
    await gluster.startLoad('server2', 'slurm', directory, 'state');
    await gluster.startLoad('server2', 'rename', directory, 'renamed');
    for (const host of ['server2', 'server3', node]) await gluster.startLoad(host, 'read', directory);
    for (let round = 0; round < 4; round++) {
      await gluster.on('server1', 'nft -f -', rules);
      await holdFor(14_000);
      if (round === 3) await gluster.stopLoad();
      await gluster.on('server1', 'nft delete table inet partition');
      await holdFor(3_000);
    }
    await gluster.untilRecovered(directory);
  });

  it('loses no write while a link flaps', () =>
    underLoad('flap', async () => {
      for (let round = 0; round < 4; round++) {
        await gluster.lab.cut('server1');
        await holdFor(5_000);
        await gluster.lab.mend('server1');
        await holdFor(6_000);
      }
    }));
});

describe('power failures', () => {
  it('works with two controllers after all lost power, and heals when the third returns late', () =>
    underLoad('power', async () => {
      await gluster.lab.poweroff(controllers);
      await gluster.stopLoad([node]);
      await powerOn(['server2', 'server3']);
      await gluster.untilWritable(['server2', 'server3', node]);
      await powerOn(['server1']);
    }));

  it('recovers when the controllers lose power 8 s apart and return at least 25 s apart', () =>
    underLoad('ups', async () => {
      for (const host of controllers) await Promise.all([gluster.lab.poweroff(host), holdFor(8_000)]);
      for (const host of controllers) await Promise.all([gluster.lab.poweron(host), holdFor(25_000)]);
    }));

  it('heals after an orderly shutdown of all controllers', () =>
    underLoad('shutdown', async () => {
      await Promise.all(controllers.map((host) => gluster.lab.ssh(host, 'systemctl poweroff', {timeoutMs: 10_000})));
      const areOff = async (): Promise<boolean> =>
        (await gluster.lab.status()).every((machine) => machine.name === node || machine.power !== 'on');
      await untilHolds('the controllers to shut down', areOff, 180_000);
      await gluster.stopLoad([node]);
      await powerOn(controllers);
    }));

  it('starts glusterd and its brick although files of its store are empty', async () => {
    await gluster.until('server3', 'test -s /var/lib/hpcha/glusterd-store.tar');
    const files = 'glusterd.info peers/* vols/*/info vols/*/*.vol vols/*/bricks/*';
    await gluster.on(
      'server3',
      `systemctl stop glusterd && cd /var/lib/glusterd && truncate -s 0 ${files} && sync -f .`,
    );
    await gluster.lab.poweroff('server3');
    await powerOn(['server3']);
    await untilGreen(gluster.config, 240_000);
  });

  it('repairs a file that one brick has in an older version, before anybody reads it', async () => {
    const directory = `silent-${runId}`;
    await gluster.on(node, `mkdir ${mount}/${directory} && echo new >${mount}/${directory}/'a file'`);
    await untilHealed();
    await gluster.on('server3', `cd ${brick}/${directory} && rm 'a file' && echo old >'a file'`);
    await changeGfid('server3', `${directory}/a file`);
    await gluster.on('server3', `sync -f ${brick}`);
    await gluster.lab.poweroff('server3');
    await powerOn(['server3']);
    await gluster.untilRecovered(directory);
    expect(await gluster.on(node, `cat ${mount}/${directory}/'a file'`)).toBe('new');
    await gluster.until('server3', `grep -qx new ${brick}/${directory}/'a file'`);
  });
});

describe('a full disk', () => {
  it('heals a file that was left on one brick without its GFID handle', async () => {
    const directory = `handles-${runId}`;
    const file = `${directory}/'a file'`;
    await gluster.on(node, `mkdir ${mount}/${directory} && touch ${mount}/${file}`);
    await gluster.on('server1', `find ${brick}/.glusterfs -samefile ${brick}/${file} -delete`);
    await gluster.on(node, `echo written >>${mount}/${file}`);
    await gluster.untilRecovered(directory);
    expect(await gluster.on('server1', `cat ${brick}/${file}`)).toBe('written');
    const log = await gluster.on('server1', 'journalctl -u hpcha-gluster-repair --output cat');
    expect(log).toContain(`restored the missing GFID handle of /${directory}/a\\ file`);
  });
});

describe('a GFID handle without a name', () => {
  /** Leaves the handle on these hosts, marked as newer than server1's replica, and nothing of the file elsewhere. */
  async function leaveHandle(path: string, hosts: readonly string[]): Promise<void> {
    const file = `${brick}/${path}`;
    for (const host of controllers) {
      const markAsPending = `setfattr -n trusted.afr.data_volume-client-0 -v 0x000000010000000000000000 $handle &&
        touch ${brick}/.glusterfs/indices/xattrop/\${handle##*/}`;
      const findHandle = `handle=$(find ${brick}/.glusterfs -samefile ${file})`;
      await gluster.on(host, `${findHandle} && rm ${file} && ${hosts.includes(host) ? markAsPending : 'rm $handle'}`);
    }
  }

  it.each([
    {bricks: 'one brick', hosts: ['server3']},
    {bricks: 'two bricks', hosts: ['server2', 'server3']},
  ])('is removed from $bricks, and its content is kept', async ({hosts}) => {
    const directory = `nameless-${hosts.length}-${runId}`;
    const file = `${directory}/'a file'`;
    await gluster.on(node, `mkdir ${mount}/${directory} && echo old >${mount}/${file} && sync ${mount}/${file}`);
    await untilHealed();
    await leaveHandle(file, hosts);
    for (const host of hosts) await gluster.until(node, `grep -qx old ${mount}/.hpcha/kept/${host}-*/${file}`);
    await gluster.untilRecovered(directory);
  });
});

describe('a mismatch that needs an operator', () => {
  it('is critical in status, and heal-gluster stops and names the command that repairs it', async () => {
    const directory = `disputed-${runId}`;
    await gluster.on(node, `mkdir -p ${mount}/${directory}/d && echo new >${mount}/${directory}/d/f`);
    // A running brick would remember the old GFID. Debian's unit stops the brick with glusterd.
    await gluster.on('server3', 'systemctl stop glusterd');
    const removeHandles = `find ${brick}/.glusterfs '(' -samefile d/f -o -lname '*/d' ')' -delete`;
    await gluster.on('server3', `cd ${brick}/${directory} && ${removeHandles} && rm -r d && mkdir d && echo old >d/g`);
    await changeGfid('server3', `${directory}/d`);
    await changeGfid('server3', `${directory}/d/g`);
    await gluster.on('server3', 'systemctl start glusterd');
    await gluster.until('server2', `stat ${mount}/${directory}/d 2>&1 | grep -q Input/output`);
    const isReported = async (): Promise<boolean> =>
      (await statusOf(gluster.config)).status.findings.some(
        ({code, level}) => code === 'GlusterEntriesUnreadable' && level === 'critical',
      );
    await untilHolds('status to report it', isReported, 120_000);
    const heal = await act(gluster.config, name, 'heal-gluster');
    expect(heal.exitCode).not.toBe(0);
    expect(heal.stdout + heal.stderr).toContain(`settle-gluster-entry --path /${directory}/d --keep HOST`);
    await acted(gluster.config, name, 'settle-gluster-entry', '--path', `/${directory}/d`, '--keep', 'server1');
    await acted(gluster.config, name, 'heal-gluster');
    await gluster.untilRecovered(directory);
    expect(await gluster.on(node, `cat ${mount}/${directory}/d/f`)).toBe('new');
    expect(await gluster.on(node, `cat ${mount}/.hpcha/kept/server3-*/${directory}/d/g`)).toBe('old');
  });
});

describe('bricks', () => {
  const endBrick = (signal: string): Promise<string> =>
    gluster.on('server3', `pid=$(pgrep -x glusterfsd) && kill -${signal} $pid && tail --pid=$pid -f /dev/null`);
  const lastWriteCheck = 'stat -c %Y /run/hpcha/checks/gluster-write';

  it('restarts a brick that crashed, and copies to it what was written meanwhile', async () => {
    // The service is paused, so that the write comes before the restart.
    const signalService = (signal: string) =>
      gluster.on('server3', `kill -${signal} $(systemctl show --value -p MainPID hpcha-gluster-write-check)`);
    await signalService('STOP');
    await endBrick('KILL');
    await gluster.on('server1', `echo written >${mount}/crash-${runId}`);
    await gluster.on('server3', `test ! -e ${brick}/crash-${runId}`);
    await signalService('CONT');
    await gluster.until('server3', `pgrep -x glusterfsd && grep -q written ${brick}/crash-${runId}`);
  });

  it('leaves a brick down that was stopped in an orderly way', async () => {
    await endBrick('TERM');
    // The service looks at the brick before each write check.
    for (let round = 0; round < 3; round++) {
      const previous = await gluster.on('server3', lastWriteCheck);
      await gluster.until('server3', `[ $(${lastWriteCheck}) -gt ${previous} ]`);
    }
    expect(await gluster.on('server3', 'pgrep -xc glusterfsd || true')).toBe('0');
    await gluster.on('server3', 'gluster --mode=script volume start data_volume force');
    await gluster.until('server3', 'pgrep -x glusterfsd');
  });
});

describe('mounts', () => {
  const clientPid = `$(ps -ww -C glusterfs -o pid=,args= | awk '$NF == "${mount}" {print $1}')`;
  const killClient = `kill -9 ${clientPid}`;
  const slurmd = (property: string): Promise<string> =>
    gluster.on(node, `systemctl show --value -p ${property} slurmd`);

  it.each(['server2', node])('mounts the volume again on %s when its client dies', async (host) => {
    await gluster.on(host, `systemd-run --collect --unit=load-holder -p WorkingDirectory=${mount} sleep infinity`);
    await gluster.on(host, killClient);
    await gluster.untilWritable([host]);
    expect(await gluster.on(host, 'systemctl is-active load-holder')).toBe('active');
  });

  it.each([
    {kind: 'delete', command: 'rm file other', left: ''},
    {kind: 'rename', command: 'mv other file', left: 'file'},
  ])('finishes a $kind that one brick delays for a client that then dies', async ({kind, command, left}) => {
    const directory = `locked-${kind}-${runId}`;
    const start = `systemd-run --collect -p WorkingDirectory=${mount}/${directory}`;
    const removal = `removal-${kind}-${runId}`;
    const others = ['server1', 'server3'];
    await gluster.on(node, `mkdir ${mount}/${directory} && echo other >${mount}/${directory}/other`);
    // A client keeps its lock on a file for as long as writes follow each other. Only server2 is left with that lock.
    await gluster.on(node, `${start} --unit=load-writer dd if=/dev/zero of=file bs=1`);
    await gluster.until('server2', `test -s ${brick}/${directory}/file`);
    await gluster.on(node, `kill -STOP ${clientPid}`);
    const rules = `table inet partition {
      chain output { type filter hook output priority -50; ip daddr {${others.join(', ')}} drop; }
    }\n`;
    await gluster.on(node, 'nft -f -', rules);
    const nodeAddress = await gluster.on(node, "hostname -i | cut -d' ' -f1");
    for (const host of others) await gluster.until(host, `! ss -Htnp dst ${nodeAddress} | grep -q glusterfsd`);
    await gluster.on('server1', `${start} --unit=${removal} ${command}`);
    await gluster.until('server1', `! test -s ${brick}/${directory}/file || ! test -e ${brick}/${directory}/other`);
    expect(await gluster.on('server1', `systemctl is-active ${removal}`)).toBe('active');
    // Healing the file would resume the removal. After a partition the directory is pending too. The self-heal daemon
    // takes it first, and waits for the removal.
    const markAsPending = `setfattr -n trusted.afr.data_volume-client-0 -v 0x000000010000000000000001 ${directory} &&
      touch .glusterfs/indices/xattrop/$(find .glusterfs -lname '*/${directory}' -printf %f)`;
    await gluster.on('server2', `cd ${brick} && ${markAsPending}`);

    await gluster.on(node, `${killClient} && nft delete table inet partition`);
    await gluster.until('server1', `! systemctl is-active ${removal}`, 70_000);
    expect(await gluster.on('server2', `ls ${brick}/${directory}`)).toBe(left);
    await gluster.untilRecovered(directory);
  });

  it('starts slurmd only once the mount works, and never stops it with the mount', async () => {
    const conf = ['ClusterName=lab', 'SlurmctldHost=server1', 'ProctrackType=proctrack/linuxproc', `NodeName=${node}`];
    const install = 'DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends slurmd';
    await gluster.on(node, `mkdir -p /etc/slurm && cat >/etc/slurm/slurm.conf && ${install}`, `${conf.join('\n')}\n`);
    await gluster.on(node, 'systemctl enable --now munge slurmd && sync');
    const pid = await slurmd('MainPID');
    await gluster.on(node, 'systemctl stop mnt-glusterfs.mount');
    expect([await slurmd('SubState'), await slurmd('MainPID')]).toEqual(['running', pid]);

    await gluster.lab.poweroff([...controllers, node]);
    await powerOn([node]);
    await gluster.until(node, '[ $(systemctl show --value -p SubState slurmd) = start-pre ]');
    await powerOn(['server1']);
    expect(await slurmd('SubState')).toBe('start-pre');
    await powerOn(['server2', 'server3']);
    await gluster.until(node, 'systemctl is-active slurmd');
    await gluster.on(node, `ls ${mount}/.hpcha`);
    await untilGreen(gluster.config, 240_000);
  });
});
