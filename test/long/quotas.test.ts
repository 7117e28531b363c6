// Quotas on a deployed cluster: they are turned on beside open files, reached, reported, and turned off.

import {readFileSync, rmSync, writeFileSync} from 'node:fs';
import {expect, it, onTestFinished} from 'vitest';
import {parseDocument} from 'yaml';
import {acted} from '../lab/support/acts.ts';
import {cli, statusOf} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {on} from '../lab/support/run-on.ts';

const home = '/mnt/glusterfs/home/quota-test';
const soon = {timeout: 120_000, interval: 3000};

it('a new home gets the default quota, which refuses writes until files are deleted', async () => {
  const {lab, status} = await deployedLab();
  const config = lab.config.replace(/\.yaml$/, '-quotas.yaml');
  const apply = (quotas?: object) => {
    const document = parseDocument(readFileSync(lab.config, 'utf8'));
    if (quotas !== undefined) document.setIn(['storage', 'quotas'], quotas);
    writeFileSync(config, String(document), {mode: 0o600});
    return acted(config, status.cluster, 'start', '--phase', '1');
  };
  const onNode = (command: string) => on(lab, 'node001', command);
  const row = async (name: string) =>
    JSON.parse((await cli(['disks', '--json', '--config', config])).stdout).disks.find((each) => each.name === name);
  const findings = async () => (await statusOf(config)).status.findings.map(({code}) => code);
  onTestFinished(async () => {
    await onNode(`systemctl stop quota-test; rm -rf ${home} /mnt/glusterfs/groups`);
    rmSync(config);
  });

  const readAtSignal = ': >/run/quota-test; trap "cat >/run/quota-test" USR1; sleep 3600 & wait; wait';
  const holdDeleted = `cd /mnt/glusterfs; echo kept >held; exec <held; rm held; ${readAtSignal}`;
  await onNode(`systemd-run --collect --unit quota-test sh -c '${holdDeleted}'`);
  await apply({default: '10M', groups: {users: '1G'}});
  await onNode(`mkdir -p ${home}`);
  await expect.poll(() => row('quota-test'), soon).toMatchObject({quotaBytes: 10 * 2 ** 20, enforced: true});
  expect(await row('users')).toMatchObject({kind: 'group', enforced: true});

  const fill = `for n in $(seq 99); do dd if=/dev/zero of=${home}/$n bs=1M count=2 conv=fsync 2>&1 || break; sleep 0.3; done`;
  expect(await onNode(fill)).toContain('Disk quota exceeded');
  await expect.poll(findings, soon).toContain('QuotaFilling');

  await on(lab, 'server2', 'kill -KILL $(cat /run/gluster/quotad/quotad.pid)');
  const restarts = () => on(lab, 'server2', 'pgrep -cf quotad/[q]uotad.pid || true');
  await expect.poll(restarts, soon).toBe('1');
  await onNode(`rm ${home}/*`);
  await expect.poll(() => onNode(`echo again | dd of=${home}/new conv=fsync 2>&1 || true`), soon).toContain('6 bytes');

  await apply();
  expect(await on(lab, 'server1', 'gluster volume info')).toContain('features.quota: off');
  await expect.poll(findings, soon).not.toContain('GlusterHealPending');
  await onNode('systemctl kill --signal USR1 --kill-who main quota-test');
  await expect.poll(() => onNode('cat /run/quota-test'), soon).toBe('kept');
}, 1_200_000);
