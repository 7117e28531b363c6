// The programs of `upgrade`, with the real apt and small packages that this test builds.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {installScript} from '../../../src/engine/runner/operations/install-script.ts';
import {type OwnLab, ownLab} from '../support/own-lab.ts';

let site: OwnLab;
const run = (command: string, input?: string) => site.on('server1', command, input);
const versions = () => run("dpkg-query -W -f '${Package}=${Version} ' 'nvidia-*' 'linux-image-*' 'site-*'");

/** `offer NAME VERSION [FIELD]` builds a package. Its postinst enables the units that $UNITS names, and runs $THEN. */
const offer = `set -e; mkdir -p /srv/own; cd /srv/own
offer() {
  mkdir -p /tmp/p/DEBIAN
  printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: test\\nDescription: test\\n%b' "$1" "$2" "$3" >/tmp/p/DEBIAN/control
  printf '#!/bin/sh\\nfor unit in %s; do ln -sf /dev/null /etc/systemd/system/multi-user.target.wants/$unit; done\\n%s\\n' "$UNITS" "$THEN" >/tmp/p/DEBIAN/postinst
  chmod 755 /tmp/p/DEBIAN/postinst
  dpkg-deb -b /tmp/p $1$2.deb >/dev/null
  { cat /tmp/p/DEBIAN/control; printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' $1$2.deb $(stat -c %s $1$2.deb) $(sha256sum $1$2.deb | cut -c 1-64); } >>Packages
}`;

beforeAll(async () => {
  site = await ownLab('packages', '--controllers', '1', '--compute', '0', '--traits', 'quick');
  await run(
    'sh',
    `${offer}
    for name in nvidia-driver-libs linux-image-amd64 site-tool; do offer $name 1; done
    dpkg -i *1.deb
    for name in nvidia-driver-libs linux-image-amd64 site-tool; do offer $name 2; done
    echo 'deb [trusted=yes] file:/srv/own ./' >/etc/apt/sources.list; apt-get update`,
  );
});
afterAll(() => site.end());

it('an upgrade leaves an NVIDIA driver that is in use, and its kernel, and releases them afterwards', async () => {
  const gpuDriver = (verb: string) => run(`sh -s ${verb}`, programText('upgrade/gpu-driver.sh'));
  await gpuDriver('hold');
  expect(await run('apt-mark showhold')).toBe('');
  await run('touch /dev/nvidiactl');
  await gpuDriver('hold');
  await run('cat >/tmp/job; sh /tmp/job', installScript([]));
  expect(await versions()).toBe('linux-image-amd64=1 nvidia-driver-libs=1 site-tool=2');
  expect(await gpuDriver('release')).toContain('Drain this node');
  expect(await run('apt-mark showhold')).toBe('');
});

it("a release upgrade installs new recommendations and enables new units, except the cluster's", async () => {
  await run(
    'sh',
    `${offer}
    offer site-split 1
    UNITS='cloud-init-main.service redis-server.service' offer site-tool 3 'Recommends: site-split\\n'; apt-get update`,
  );
  await run('cat >/tmp/job; sh /tmp/job', installScript([], {recommends: true}));
  expect(await versions()).toBe('linux-image-amd64=2 nvidia-driver-libs=2 site-split=1 site-tool=3');
  expect(await run('ls /etc/systemd/system/multi-user.target.wants | grep -E "cloud|redis"')).toBe(
    'cloud-init-main.service',
  );
});

// The deb-systemd-helper of Debian 11 enables every unit in this way.
it('an installation does not enable a service whose package asks systemd to do so', async () => {
  await run(
    'cat >/lib/systemd/system/daemon.service',
    '[Service]\nExecStart=/bin/true\n[Install]\nWantedBy=multi-user.target\n',
  );
  await run('sh', `${offer}\nTHEN='systemctl preset daemon.service' offer daemon 1; apt-get update`);
  await run('cat >/tmp/job; sh /tmp/job', installScript(['daemon']));
  expect(await run('systemctl is-enabled daemon.service || true')).toBe('disabled');
});

it('the switch to Debian 12 adds non-free-firmware once, where non-free is used', async () => {
  const list = [
    'deb file:/a bullseye main non-free # ours',
    'deb file:/b bullseye main',
    'deb file:/c bullseye non-free',
  ];
  await run('cat >/etc/apt/sources.list', `${list.join('\n')}\n`);
  await run(
    'cat >/etc/apt/sources.list.d/d.sources',
    'Types: deb\nURIs: file:/d\nSuites: bullseye\nComponents: non-free main\n',
  );
  // These repositories do not exist, so the final apt-get update fails.
  for (const _ of [1, 2])
    await site.lab.ssh('server1', 'sh -s switch bullseye bookworm', {input: programText('upgrade/sources.sh')});
  expect((await run('grep -hE "^(deb|Comp)" /etc/apt/sources.list /etc/apt/sources.list.d/*')).split('\n')).toEqual([
    'deb file:/a bookworm main non-free non-free-firmware # ours',
    'deb file:/b bookworm main',
    'deb file:/c bookworm non-free non-free-firmware',
    'Components: non-free non-free-firmware main',
  ]);
});
