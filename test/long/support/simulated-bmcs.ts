// BMCs on loopback that switch the power of lab hosts: OpenIPMI's ipmi_sim, and the Redfish mock.

import {createSocket} from 'node:dgram';
import {existsSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {execa} from 'execa';
import {vi} from 'vitest';
import {powerOn} from '../../../src/lab/boot.ts';
import {hostOf, isOn, labContext} from '../../../src/lab/context.ts';
import {withLock} from '../../../src/lab/file-lock.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {labRoot} from '../../../src/lab/paths.ts';
import type {Switch} from '../../support/redfish-mock.ts';

export async function installBmcTools() {
  const programs = ['/usr/bin/ipmi_sim', '/usr/bin/ipmitool', '/usr/bin/redfishtool', '/usr/sbin/fence_ipmilan'];
  if (programs.every(existsSync)) return;
  await execa({
    env: {DEBIAN_FRONTEND: 'noninteractive'},
  })`apt-get install -y --no-install-recommends openipmi ipmitool redfishtool fence-agents curl`;
}

/** Like a real BMC, it accepts a request at once and switches afterwards. */
export function labSwitch(lab: Lab, host: string): Switch {
  const context = () => labContext(labRoot(process.env), lab.name);
  // `lab.poweron` would hold the lab's lock until the host's services have started, and so delay the other hosts.
  const boot = () => withLock(lab.paths.lock, async () => powerOn(await context(), host, {awaitsUnits: false}));
  return {
    isOn: async () => isOn(hostOf(await context(), host)),
    set: (on) => void (on ? boot() : lab.poweroff(host)),
  };
}

async function freeUdpPort() {
  const socket = createSocket('udp4');
  await new Promise((resolve) => socket.bind(0, '127.0.0.1', resolve));
  const {port} = socket.address();
  await new Promise((resolve) => socket.close(resolve));
  return port;
}

export async function ipmiSim(power: Switch, password = 'p4ss=x;word') {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-ipmi-'));
  const control = createServer(async ({url}, response) => {
    if (url.startsWith('/set/power/')) power.set(url.endsWith('1'));
    response.end(url.startsWith('/get/power') ? `power:${Number(await power.isOn())}\n` : '');
  });
  await new Promise((resolve) => control.listen(0, '127.0.0.1', resolve));
  const port = await freeUdpPort();
  const file = (name: string, content: string) => {
    writeFileSync(join(directory, name), content, {mode: 0o700});
    return join(directory, name);
  };
  const chassis = file(
    'chassis',
    `#!/bin/sh\nexec curl -s --noproxy '*' "http://127.0.0.1:${control.address().port}/$1/$2/$3"\n`,
  );
  const lan = file(
    'lan.conf',
    `name "bmc"
set_working_mc 0x20
startlan 1
  addr 127.0.0.1 ${port}
  priv_limit admin
  guid 00112233445566778899aabbccddeeff
endlan
chassis_control "${chassis}"
user 2 true "operator" "${password}" operator 10 md5
`,
  );
  const commands = file('commands', 'mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 1 1 0 0x80 0 0\nmc_enable 0x20\n');
  const simulator = execa({reject: false})`ipmi_sim -n -c ${lan} -f ${commands} -s ${directory}`;
  const ask = `-I lanplus -C 3 -H 127.0.0.1 -p ${port} -U operator -L OPERATOR -E -N 1 -R 1 chassis power status`;
  await vi.waitFor(() => execa('ipmitool', ask.split(' '), {env: {IPMI_PASSWORD: password}}), {timeout: 30_000});
  return {
    entry: {address: '127.0.0.1', port, user: 'operator', password},
    /** A BMC without mains power does not respond at all. */
    setMains: (isOn: boolean) => simulator.kill(isOn ? 'SIGCONT' : 'SIGSTOP'),
    async close() {
      simulator.kill('SIGKILL');
      await simulator;
      control.close();
      rmSync(directory, {recursive: true, force: true});
    },
  };
}
