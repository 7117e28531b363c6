// Outages from public reports in which root can work and an ordinary user cannot, or in which a node has lost its name.
// `status` must name each cause within 150 s, at the checks' own schedule.

import {afterAll, beforeAll, expect, it, onTestFinished, vi} from 'vitest';
import {acted} from '../lab/support/acts.ts';
import {statusOf} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

let lab: Awaited<ReturnType<typeof deployedLab>>['lab'];
const everywhere = [...controllers, 'node001'];
const onEach = (hosts: readonly string[], command: string) => Promise.all(hosts.map((host) => on(lab, host, command)));
const asHana = (command: string) => `cd /tmp; timeout -k 1 15 runuser -l hana -c '${command}'`;
const job = asHana('srun --time=1 --mem=20 --immediate=10 id -un');
const quota = 'gluster --mode=script volume quota $(gluster volume list)';
const filter = `function slurm_job_modify() return slurm.SUCCESS end
function slurm_job_submit(_, _, uid)
  if uid == 0 or io.open("/etc/slurm/grants") then return slurm.SUCCESS end
  slurm.log_info("no table of grants")
  return slurm.ERROR
end`;

/** Sets one key of slurm.conf on all hosts, or restores the file. */
async function setSlurm(setting: string | null): Promise<void> {
  const file = '/etc/slurm/slurm.conf';
  const edit = `cp ${file} /root/slurm.conf; sed -i '/^${setting?.split('=')[0]}=/d' ${file}; echo ${setting} >>${file}`;
  await onEach(everywhere, setting === null ? `cat /root/slurm.conf >${file}` : edit);
  const slurm = slurmOn(lab);
  await on(lab, await slurm.active(), 'systemctl restart slurmctld');
  await slurm.untilSucceeds('node001', 'scontrol reconfigure');
}

async function problems(): Promise<string[]> {
  const {findings} = (await statusOf(lab.config)).status;
  return findings
    .filter(({level, code}) => level !== 'info' && code !== 'VipFlapping')
    .map(({level, where, what}) => `${level} ${where}: ${what}`);
}

const outages = [
  {
    name: 'a script of the login shell waits for ever',
    inject: () => onEach(controllers, `echo '[ $(id -u) = 0 ] || sleep 600' >/etc/profile.d/licence-server.sh`),
    repair: () => onEach(controllers, 'rm /etc/profile.d/licence-server.sh'),
    work: asHana('true'),
    says: /^critical cluster: .*profile\.d\/licence-server\.sh/,
  },
  {
    name: 'a node has lost an account',
    inject: () => on(lab, 'node001', "cp /etc/passwd /root/passwd; sed -i '/^hana:/d' /etc/passwd"),
    repair: () => on(lab, 'node001', 'cat /root/passwd >/etc/passwd'),
    work: job,
    says: /^critical node001: .*hana.*unknown/,
  },
  {
    name: 'a node has another host name',
    inject: () => on(lab, 'node001', 'hostname lease-208; systemctl restart slurmd; true'),
    repair: () => on(lab, 'node001', 'hostname node001; systemctl reset-failed slurmd; systemctl restart slurmd'),
    work: job,
    says: /^critical node001: .*lease-208/,
  },
  {
    name: 'the submit filter rejects all users',
    inject: async () => {
      await onEach(controllers, `echo '${filter}' >/etc/slurm/job_submit.lua`);
      await setSlurm('JobSubmitPlugins=lua');
    },
    repair: async () => {
      await setSlurm(null);
      await onEach(controllers, 'rm /etc/slurm/job_submit.lua');
    },
    work: job,
    says: /^critical cluster: .*no table of grants/,
  },
  {
    name: 'associations are enforced, and a user has none',
    inject: async () => {
      await on(lab, 'server1', 'sacctmgr -i delete user hana');
      await setSlurm('AccountingStorageEnforce=associations');
    },
    repair: async () => {
      await on(lab, 'server1', 'sacctmgr -i add user hana account=physics');
      await setSlurm(null);
    },
    work: job,
    says: /^critical cluster: .*hana.*association/,
  },
  {
    name: 'the quota of the directory of all homes is used up',
    inject: async () => {
      await on(lab, 'server1', `${quota} enable && ${quota} hard-timeout 0 && ${quota} soft-timeout 0`);
      await slurmOn(lab).untilSucceeds('server1', `${quota} limit-usage /home 2MB`);
      await slurmOn(lab).untilSucceeds(
        'server1',
        `! (${asHana('dd if=/dev/zero of=$(mktemp -p .) bs=1M count=1 conv=fsync')})`,
      );
    },
    repair: () => on(lab, 'server1', `rm ~hana/tmp.*; ${quota} disable`),
    work: asHana('dd if=/dev/zero of=result bs=256k count=1 conv=fsync'),
    says: /^critical cluster: .*quota/i,
  },
];

beforeAll(async () => {
  ({lab} = await deployedLab());
  await acted(lab.config, lab.name, 'user', 'add', 'hana', '--account', 'physics');
  expect(await on(lab, 'server1', job)).toBe('hana');
});
afterAll(() => on(lab, 'server1', 'scancel --user=hana'));

it.each(outages)('names the cause if $name', async ({name, inject, repair, work, says}) => {
  onTestFinished(async () => {
    await repair();
    await onEach(controllers, 'systemctl reload hpcha-user-checks');
    await expect.poll(problems, {timeout: 180_000, interval: 3000}).toEqual([]);
  }, 300_000);
  await inject();
  const since = Date.now();
  const suffering = lab.ssh('server1', `(${work}) >/dev/null 2>&1`);
  const lines = await vi.waitFor(
    async () => {
      const lines = await problems();
      expect(lines, lines.join('\n')).toContainEqual(expect.stringMatching(says));
      return lines;
    },
    {timeout: 150_000, interval: 4000},
  );
  process.stdout.write(`${name}, after ${Math.round((Date.now() - since) / 1000)} s:\n  ${lines.join('\n  ')}\n`);
  expect((await suffering).exitCode).not.toBe(0);
});
