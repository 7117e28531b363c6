// A lab that runs only Gluster, and the load and the checks of the tests that break it.

import {readFileSync, writeFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {expect} from 'vitest';
import {openLab} from '../../../src/lab/handle.ts';
import {cli, untilGreen} from '../../lab/support/cli.ts';
import {untilHolds} from '../../lab/support/drills.ts';

export const controllers = ['server1', 'server2', 'server3'] as const;
export const node = 'node001';
export const mount = '/mnt/glusterfs';
export const brick = '/data/gluster/data_volume/brick';

const loadProgram = readFileSync(resolve(import.meta.dirname, 'replace-files.py'), 'utf8');

export type GlusterLab = Awaited<ReturnType<typeof deployGlusterLab>>;

export async function deployGlusterLab(name: string) {
  const up = await cli(['lab', 'up', '--install-host-packages', '--name', name, '--traits', 'quick'], {
    timeoutMs: 900_000,
  });
  expect(up.exitCode, up.stderr).toBe(0);
  const lab = await openLab(name);
  const config = `${lab.config}.gluster.yaml`;
  const otherServices = /(mariadb|redis|slurm|web|keepalived|vip_owner): true/g;
  writeFileSync(config, readFileSync(lab.config, 'utf8').replaceAll(otherServices, '$1: false'), {mode: 0o600});
  const setup = await cli(['setup', '--yes', '--config', config], {timeoutMs: 900_000});
  expect(setup.exitCode, setup.stdout + setup.stderr).toBe(0);

  async function on(host: string, command: string, input?: string): Promise<string> {
    const options = {timeoutMs: 300_000, ...(input === undefined ? {} : {input})};
    const {exitCode, stdout, stderr} = await lab.ssh(host, command, options);
    if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stdout}${stderr}`);
    return stdout.trim();
  }

  const until = (host: string, command: string, deadlineMs = 240_000): Promise<void> =>
    untilHolds(`${host}: ${command}`, async () => (await lab.ssh(host, command)).exitCode === 0, deadlineMs);

  const untilWritable = (hosts: readonly string[]): Promise<unknown> =>
    Promise.all(hosts.map((host) => until(host, `cd ${mount} && date >written-by-${host} && sync written-by-${host}`)));

  return {
    lab,
    config,
    on,
    until,
    untilWritable,

    /** A writer's acknowledged serial numbers go to /run/acknowledged-FILE on its host. */
    async startLoad(host: string, mode: 'slurm' | 'rename' | 'read', directory: string, file = 'none'): Promise<void> {
      const log = `/run/acknowledged-${file}`;
      const run = `systemd-run --collect --unit=load-${mode}-${file} -p StandardOutput=append:${log} -p StandardError=null`;
      const load = `python3 /run/load-${mode}.py ${mode} ${mount}/${directory} ${file}`;
      await on(
        host,
        `cat >/run/load-${mode}.py && rm -f ${log} && mkdir -p ${mount}/${directory} && ${run} ${load}`,
        loadProgram,
      );
      if (mode !== 'read') await until(host, `[ $(wc -l <${log}) -ge 5 ]`);
    },

    stopLoad: (hosts: readonly string[] = [...controllers, node]): Promise<unknown> =>
      Promise.all(hosts.map((host) => on(host, "systemctl stop 'load-*'"))),

    /** Without an operator: every host writes, every file is readable, the bricks agree, and `status` is ok. */
    async untilRecovered(directory: string): Promise<void> {
      await untilWritable([...controllers, node]);
      const listing = `cd ${brick}/${directory} && find . -type f -exec md5sum {} + | sort -k2`;
      const bricksAgree = async (): Promise<boolean> =>
        new Set(await Promise.all(controllers.map((host) => on(host, listing)))).size === 1;
      await untilHolds('the bricks to agree', bricksAgree, 300_000);
      await untilGreen(config, 300_000);
      for (const host of [...controllers, node])
        await until(host, `find ${mount}/${directory} ${mount}/.hpcha -type f -exec cat {} + >/dev/null`, 60_000);
    },
  };
}
