// The lab of the outage tests: two compute nodes, a site prolog that can be made to fail, PAM, and one host key on the VIP.

import {writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {expect, onTestFinished, vi} from 'vitest';
import {statusOf} from '../../lab/support/cli.ts';
import {ownLab} from '../../lab/support/own-lab.ts';
import {controllers} from '../../lab/support/slurm-lease.ts';

export const nodes = ['node001', 'node002'];
export const asUser = 'timeout 5 runuser -u nobody --';
export const submit = `${asUser} sbatch -Q -D /tmp -t 1 --mem=10M -o /dev/null --wrap true`;

export async function outageSite(name: string) {
  const site = await ownLab(name, '--controllers', '3', '--compute', '2', '--traits', 'quick');
  const prolog = join(site.lab.paths.dir, 'prolog');
  writeFileSync(prolog, '#!/bin/sh\nwhile [ -e /run/hang-prolog ]; do sleep 1; done\n[ ! -e /run/fail-prolog ]\n');
  site.edit((file) => {
    file.setIn(['slurm', 'prolog'], prolog);
    file.setIn(['network', 'vip_ssh_port'], 22);
    file.setIn(['web', 'pam'], file.createNode({roles: {users: 'user'}}));
  });
  if (site.isNew) await site.run('setup');
  await site.calm();
  const onEach = (hosts: readonly string[], command: string) =>
    Promise.all(hosts.map((host) => site.on(host, command)));
  return {
    ...site,
    onEach,
    onAll: (command: string) => onEach(controllers, command),
    /** Injects a fault. `undo` also runs if the test fails, so it must be idempotent. */
    async inject(hosts: readonly string[], fault: string, undo: string) {
      onTestFinished(async () => void (await onEach(hosts, undo)));
      await onEach(hosts, fault);
    },
    /** Waits until the cause is reported, and nothing else beside its consequences and the codes in `besides`. */
    async diagnosed(expected: object, ...besides: readonly string[]) {
      const since = Date.now();
      const {status, cause} = await vi.waitFor(
        async () => {
          const {status} = await statusOf(site.config);
          const causes = status.findings.filter(
            ({level, code, follows}) => level !== 'info' && !follows && !['VipFlapping', ...besides].includes(code),
          );
          const lines = causes.map(({level, where, code, what}) => `${level} ${where} ${code}: ${what}`);
          expect(causes, lines.join('\n')).toMatchObject([expected]);
          return {status, cause: causes[0]};
        },
        {timeout: 150_000, interval: 4000},
      );
      process.stdout.write(`after ${Math.round((Date.now() - since) / 1000)} s: ${cause.what}\n`);
      return {status, cause};
    },
  };
}
