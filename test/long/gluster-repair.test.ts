// Repairs of the volume on real controllers: a backlog of heals, a disk that was replaced, and what is refused.

import {beforeAll, describe, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {act, acted, refusedFor} from '../lab/support/acts.ts';
import {untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';

const brick = '/data/gluster/data_volume/brick';
const mount = '/mnt/glusterfs';
let lab: Lab;
let cluster = '';

beforeAll(async () => {
  ({lab} = await deployedLab());
  cluster = (await lab.state()).name;
  await untilCalm(lab.config, 120_000);
});

async function on(host: string, command: string): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {timeoutMs: 120_000});
  if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stdout}${stderr}`);
  return stdout.trim();
}

/** A brick that is stopped in an orderly way is not restarted automatically. */
const stopBrick = (host: string): Promise<string> =>
  on(host, 'kill $(pgrep -x glusterfsd); while pgrep -x glusterfsd >/dev/null; do sleep 0.2; done');

describe('heal-gluster', () => {
  it('starts a stopped brick and copies a real backlog to it', async () => {
    await stopBrick('server3');
    await on(
      'server1',
      `mkdir -p ${mount}/heal-test && cd ${mount}/heal-test && for i in $(seq 200); do echo $i > f$i; done`,
    );
    expect(Number(await on('server3', `ls ${brick}/heal-test 2>/dev/null | wc -l`))).toBe(0);
    const {stdout} = await acted(lab.config, cluster, 'heal-gluster');
    expect(stdout).toMatch(/^1 changed/m);
    expect(Number(await on('server3', `ls ${brick}/heal-test | wc -l`))).toBe(200);
    expect(await on('server3', `cat ${brick}/heal-test/f200`)).toBe('200');
    await on('server1', `rm -rf ${mount}/heal-test`);
    await untilCalm(lab.config, 120_000);
  });
});

describe('heal-gluster --full', () => {
  const checksums = (host: string, root: string) =>
    on(host, `cd ${root}/full-test && find . -type f -exec cksum {} + -o -type l -printf '%p %l\\n' | sort`);

  async function fillAndDamage(host: string, damage: string) {
    onTestFinished(async () => {
      await on('server1', `rm -rf ${mount}/full-test`);
      await untilCalm(lab.config, 120_000);
    });
    await on(
      'server1',
      `mkdir -p ${mount}/full-test/a/deep && cd ${mount}/full-test && ln -s short a/link &&
       for name in short long a/f a/deep/f 'a/결과 1' "$(printf 'a/two\\nlines')"; do echo "$name" >"$name"; done && sync short long`,
    );
    const whole = await checksums(host, brick);
    await stopBrick(host);
    await on(host, `cd ${brick}/full-test && ${damage}`);
    await acted(lab.config, cluster, 'heal-gluster');
    expect(await checksums(host, brick)).not.toBe(whole);
    return whole;
  }

  // Gluster's own full heal walks only one of the bricks.
  it.each(['server1', 'server2', 'server3'])('restores what %s has lost, while files are written', async (host) => {
    const dropHandle = 'find ../.glusterfs -samefile a/f -delete';
    const whole = await fillAndDamage(host, `${dropHandle} && rm -r a && : >short`);
    const write = 'while sleep 0.1; do echo line >>log; echo x >new; mv new old; done';
    await on(
      'node001',
      `mkdir -p ${mount}/busy && systemd-run --unit busy --working-directory ${mount}/busy sh -c '${write}'`,
    );
    onTestFinished(async () => {
      await on('node001', `systemctl stop busy && rm -r ${mount}/busy`);
    });
    await acted(lab.config, cluster, 'heal-gluster', '--full');
    expect(await checksums(host, brick)).toBe(whole);
  });

  it('replaces and keeps the larger file of a single brick', async () => {
    const whole = await fillAndDamage('server2', 'echo garbage >>long');
    await acted(lab.config, cluster, 'heal-gluster', '--full');
    expect([await checksums('server1', brick), await checksums('server2', brick)]).toEqual([whole, whole]);
    const kept = `${mount}/.hpcha/kept/server2-*`;
    expect(await on('server1', `cat ${kept}/full-test/long && rm -r ${kept}`)).toBe('long\ngarbage');
  });
});

describe('settle-gluster-entry', () => {
  it('refuses when no entry is in split-brain', async () => {
    await refusedFor(
      lab.config,
      cluster,
      ['settle-gluster-entry', '--path', '/x', '--keep', 'server1'],
      [/no entry in split-brain/],
    );
  });
});

describe('replace-brick', () => {
  it('refuses an online brick and a host that is not a controller', async () => {
    await refusedFor(lab.config, cluster, ['replace-brick', '--host', 'server3'], [/server3/, /is online/]);
    const {exitCode} = await act(lab.config, cluster, 'replace-brick', '--host', 'node001');
    expect([64, 77]).toContain(exitCode);
  });

  it('fills an empty disk from the other replicas', async () => {
    await on(
      'server1',
      `mkdir -p ${mount}/replace-test && cd ${mount}/replace-test && for i in $(seq 50); do echo $i > f$i; done`,
    );
    await stopBrick('server3');
    await on('server3', `rm -rf ${brick}`);
    const heal = await act(lab.config, cluster, 'heal-gluster');
    expect(heal.stdout + heal.stderr).toContain('If the disk is new, run replace-brick --host server3');
    await acted(lab.config, cluster, 'replace-brick', '--host', 'server3');
    expect(Number(await on('server3', `ls ${brick}/replace-test | wc -l`))).toBe(50);
    expect(await on('server3', `cat ${brick}/replace-test/f50`)).toBe('50');
    expect(await on('server3', `ls ${brick}/slurm/state | wc -l`)).not.toBe('0');
    await on('server1', `rm -rf ${mount}/replace-test`);
    await untilCalm(lab.config, 180_000);
  });
});
