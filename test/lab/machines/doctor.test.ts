// `doctor` finds real faults on freshly installed hosts.

import {afterAll, beforeAll, expect, it} from 'vitest';
import {cli} from '../support/cli.ts';
import {type OwnLab, ownLab} from '../support/own-lab.ts';

let site: OwnLab;

beforeAll(async () => {
  site = await ownLab('doctor', '--controllers', '2', '--compute', '1', '--traits', 'quick');
});
afterAll(() => site.end());

async function problems() {
  const {exitCode, stdout} = await cli(['doctor', '--json', '--config', site.config], {timeoutMs: 120_000});
  const findings = JSON.parse(stdout).checks.flatMap((check) => check.findings);
  // A busy machine can delay the pings.
  const serious = findings.filter(({level, code}) => level !== 'info' && code !== 'ControllerLinkSlow');
  return {exitCode, found: serious.map(({code, where}) => `${code} ${where}`)};
}

it('finds a taken port, a used VIP, a wrong name, a small path MTU and a brick on the root file system', async () => {
  expect((await problems()).found).toEqual(['FewControllers cluster']);
  const listen = `perl -MIO::Socket::INET -e 'sleep 600 for IO::Socket::INET->new(LocalPort => 3306, Listen => 1)'`;
  await site.on('server1', `systemd-run -q ${listen}; ip link set eth0 mtu 9000; umount /data`);
  await site.on('server2', `echo ${site.net}.9 server1 >>/etc/hosts`);
  await site.on('node001', `ip address add ${site.net}.100/24 dev eth0`);
  await expect.poll(() => site.on('server1', 'ss -Hltn sport = 3306'), {timeout: 20_000}).not.toBe('');
  expect(await problems()).toEqual({
    exitCode: 2,
    found: [
      'FewControllers cluster',
      'BrickOnRootFileSystem server1',
      'NameResolvesWrongly server2',
      'PathMtuTooSmall server1',
      'VipUsedElsewhere server1',
      'PortTaken server1',
    ],
  });
  const {stderr} = await cli(['setup', '--config', site.config], {timeoutMs: 120_000});
  expect(stderr).toMatch(/^doctor: .*perl listens on port 3306/m);
});
