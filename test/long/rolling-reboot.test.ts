// A security update is reported, and an unattended command on a controller installs it and reboots every host under load.

import {readFileSync} from 'node:fs';
import {expect, it, onTestFinished} from 'vitest';
import {parseDocument} from 'yaml';
import {executablePath} from '../../src/base/core/executable-path.ts';
import {cli, statusOf, untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {startLoad} from '../lab/support/own-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

const work = '/data/rolling-reboot';

/** Installs version 1 of a package, and offers version 2, which asks for a reboot, in a security suite. */
const offerUpdate = `set -e; mkdir -p ${work}/package/DEBIAN ${work}/lab-security; cd ${work}
build() {
  printf 'Package: lab-kernel\\nVersion: %s\\nArchitecture: all\\nMaintainer: lab\\nDescription: test\\n' $1 >package/DEBIAN/control
  dpkg-deb --build package $1.deb
}
build 1; dpkg --install 1.deb
printf '#!/bin/sh\\ntouch /run/reboot-required\\n' >package/DEBIAN/postinst; chmod 755 package/DEBIAN/postinst; build 2
{ cat package/DEBIAN/control; echo "Filename: 2.deb"; echo "Size: $(stat -c %s 2.deb)"; echo "SHA256: $(sha256sum <2.deb | cut -d' ' -f1)"; } >lab-security/Packages
echo 'deb [trusted=yes] file:${work} lab-security/' >/etc/apt/sources.list.d/lab-security.list; apt-get update`;

it('reboots all hosts in turn, including its own, and loses no write and no job', async () => {
  const {lab} = await deployedLab();
  const {on, startLongJob, submitHeld, expectRuns} = slurmOn(lab);
  const hosts = (await lab.state()).machines.map(({name}) => name);
  const onAll = (command: string) => Promise.all(hosts.map((host) => on(host, command)));
  const pending = async () =>
    (await statusOf(lab.config)).status.findings.filter(({code}) => /^(SecurityUpdates|RebootNeeded)/.test(code));
  const notRebooted = async () => {
    const results = await Promise.all(hosts.map((host) => lab.ssh(host, 'test ! -e /run/before-reboot')));
    return hosts.filter((_, index) => results[index].exitCode !== 0);
  };
  const soon = {timeout: 240_000, interval: 3000};
  onTestFinished(() => onAll(`rm -rf ${work} /etc/apt/sources.list.d/lab-security.list; dpkg --purge lab-kernel`));

  await onAll(`touch /run/before-reboot; ${offerUpdate}; systemctl restart hpcha-updates`);
  const updates = async () => JSON.parse((await cli(['updates', '--json', '--config', lab.config])).stdout).updates;
  await expect.poll(updates, soon).toContainEqual(expect.objectContaining({packages: ['lab-kernel']}));
  await on('server2', 'systemctl restart hpcha-updates');
  await expect.poll(async () => (await pending()).map(({what}) => what).join(), soon).toMatch(/node\[?001.*lab-kernel/);

  // The controller gets the operator's configuration and key at the same paths.
  for (const path of [lab.config, lab.paths.key, lab.paths.knownHosts])
    await lab.ssh('server1', `install -D -m 600 /dev/stdin ${path}`, {input: readFileSync(path, 'utf8')});
  onTestFinished(() => on('server1', `rm -r ${lab.paths.dir}`));
  const variable = (key) => String(parseDocument(readFileSync(lab.config, 'utf8')).getIn(['environment', key]));
  const load = await startLoad({lab, on, variable}, controllers);
  const expectLongJobRuns = await startLongJob('rebooted --nodelist=node001');
  const [held] = await submitHeld('waiting', 1);

  const command = `${executablePath} upgrade --reboot --if-needed --config ${lab.config} --yes --confirm ${lab.name} --reason test`;
  const upgrade = await lab.ssh('server1', `env -i HOME=/root PATH=/usr/bin:/bin ${command}`, {timeoutMs: 2_400_000});
  expect(upgrade.exitCode, `${upgrade.stdout.slice(-3000)}${upgrade.stderr.slice(-2000)}`).toBe(0);

  await expect.poll(notRebooted, soon).toEqual(['node001']);
  await expectLongJobRuns();
  await on('node001', 'scancel --name=rebooted');
  await expect.poll(notRebooted, soon).toEqual([]);
  await untilCalm(lab.config, 240_000);
  await load.end('server1');
  await on('server1', `scontrol update JobId=${held} ReqNodeList=node001`);
  await expectRuns(held);
  expect(await onAll("dpkg-query --show --showformat='${Version}' lab-kernel")).toEqual(hosts.map(() => '2'));
  await expect.poll(pending, soon).toEqual([]);
}, 3_600_000);
