// The BMC clients, against the Redfish mock and stand-in programs. test/long/power.test.ts uses the real programs.

import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi} from 'vitest';
import {bmcOf} from '../../src/engine/config/power.ts';
import {openBmc} from '../../src/engine/transport/bmc/open-bmc.ts';
import {configOf} from '../actions/support/cluster.ts';
import {redfishMock} from '../support/redfish-mock.ts';

const signal = new AbortController().signal;
const open = (entry: object) =>
  openBmc('server1', bmcOf(configOf(3, {power: [{hosts: 'server1', ...entry}]}), 'server1'));

describe('Redfish', () => {
  const system = '/redfish/v1/Systems/1';
  let isOn = true;
  let mock: Awaited<ReturnType<typeof redfishMock>>;
  const bmc = (more = {}) => open({...mock.entry, ...more});
  beforeAll(async () => {
    mock = await redfishMock({isOn: () => isOn, set: (on) => (isOn = on)}, '비밀: %20');
  });
  beforeEach(() => {
    isOn = true;
    mock.overrides.clear();
  });
  afterAll(() => mock.close());

  it.each(['off', 'on'])('switches the system %s', async (state) => {
    isOn = state === 'off';
    await bmc().set(state, signal);
    expect(await bmc().state(signal)).toBe(state);
  });

  it('does not report a system that is still powering off as off', async () => {
    mock.overrides.set(system, [200, {PowerState: 'PoweringOff'}]);
    expect(await bmc().state(signal)).toBe('on');
  });

  it('reads the identity of the system, without placeholders', async () => {
    mock.overrides.set(system, [
      200,
      {UUID: '4C4C4544-004A-3810-8036-B4C04F4E5A32', SerialNumber: '0123456789', SKU: 'R740'},
    ]);
    expect(await bmc().identity(signal)).toEqual(['4c4c4544004a38108036b4c04f4e5a32']);
  });

  it('follows a redirect to the path with a trailing slash', async () => {
    mock.overrides.set(system, [308, '', {location: `${system}/`}]);
    expect(await bmc().state(signal)).toBe('on');
  });

  it.each([
    [[200, {PowerState: null}], /no valid PowerState/],
    [[200, '<html>'], /not JSON/],
    [[200, 'x'.repeat(2 ** 21)], /exceeds 1 MiB/],
    [[503, 'starting'], /HTTP 503 starting/],
    [[308, '', {location: system}], /not followed/],
    [[308, '', {location: 'http://127.0.0.1/'}], /not followed/],
  ])('reports no state for unusable response %#', async (response, error) => {
    mock.overrides.set(system, response);
    await expect(bmc().state(signal)).rejects.toThrow(error);
  });

  it('refuses to choose between several systems, unless one is configured', async () => {
    mock.overrides.set('/redfish/v1/Systems', [200, {Members: [{'@odata.id': system}, {'@odata.id': `${system}0`}]}]);
    await expect(bmc().set('off', signal)).rejects.toThrow(/2 systems/);
    expect(await bmc({system: '1'}).state(signal)).toBe('on');
  });

  it('rejects an unknown certificate unless verification is turned off', async () => {
    await expect(bmc({ca_file: undefined}).state(signal)).rejects.toThrow(/self-signed certificate/);
    expect(await bmc({ca_file: undefined, verify_certificate: false}).state(signal)).toBe('on');
  });

  it('names a rejected password', async () => {
    await expect(bmc({password: 'wrong'}).state(signal)).rejects.toMatchObject({code: 'auth'});
  });
});

/** Puts a program first in the PATH. Returns a function that reads its arguments, its password variable and its stdin. */
function standIn(name: string, body: string) {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-bmc-'));
  const record = `{ echo "$*"; echo "$IPMITOOL_PASSWORD"; cat; } >"$0.call"`;
  writeFileSync(join(directory, name), `#!/bin/sh\n${record}\n${body}\n`, {mode: 0o700});
  vi.stubEnv('PATH', `${directory}:${process.env['PATH']}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, {recursive: true});
  });
  return () => readFileSync(join(directory, `${name}.call`), 'utf8').split('\n');
}

const login = {address: '127.0.0.1', user: 'admin', password: 'top secret'};

describe('IPMI', () => {
  it('passes the password in the environment only', async () => {
    const call = standIn('ipmitool', 'echo Chassis Power is off');
    expect(await open({...login, cipher_suite: 17}).state(signal)).toBe('off');
    expect(call().slice(0, 2)).toEqual([expect.stringMatching(/^(?!.*secret).* -C 17 .*power status$/), 'top secret']);
  });

  it('reads the serial numbers of a BMC that has no GUID, except that of the shared chassis', async () => {
    const fru = ' Chassis Serial        : C17\\n Board Serial          : B42\\n Product Serial        : S99\\n';
    standIn('ipmitool', `case $* in *guid) exit 1 ;; esac; printf '${fru}'`);
    expect(await open(login).identity(signal)).toEqual(['b42', 's99']);
  });

  it('quotes the error of a BMC that does not respond', async () => {
    standIn('ipmitool', 'echo "Error: Unable to establish IPMI v2 / RMCP+ session" >&2; exit 1');
    await expect(open(login).state(signal)).rejects.toThrow(/Unable to establish/);
  });
});

describe('a fence agent', () => {
  const agent = () => open({...login, protocol: 'agent', agent: 'fence_own', options: {plug: 'vm-{host}'}});

  it('gets its options on stdin', async () => {
    const call = standIn('fence_own', 'echo Status: OFF; exit 2');
    expect(await agent().state(signal)).toBe('off');
    expect(call()).toEqual([
      '',
      '',
      'ip=127.0.0.1',
      'username=admin',
      'password=top secret',
      'plug=vm-server1',
      'action=status',
      '',
    ]);
  });

  it('is not taken to report off when it fails with exit code 2', async () => {
    standIn('fence_own', 'echo "python3: cannot open file" >&2; exit 2');
    await expect(agent().state(signal)).rejects.toThrow(/cannot open file/);
  });

  it('is reported as missing if it is not installed', async () => {
    await expect(agent().state(signal)).rejects.toMatchObject({code: 'missing', hint: 'apt-get install fence-agents'});
  });
});
