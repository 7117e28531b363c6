// Whether a BMC controls the host for which it is configured, by what the host reported while it was running.

import {cpSync, mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {afterEach, beforeEach, expect, it} from 'vitest';
import {identityOf, isSameMachine} from '../../src/base/core/machine-identity.ts';
import {identitiesPath} from '../../src/engine/operate/host-identities.ts';
import {readPower} from '../../src/engine/operate/read-power.ts';
import {configOf} from './support/cluster.ts';

const uuids = {server1: '4c4c4544-004a-3810-8036-b4c04f4e5a31', server2: '4c4c4544-004a-3810-8036-b4c04f4e5a32'};
let state = '';
beforeEach(() => {
  state = mkdtempSync(join(tmpdir(), 'hpcha-identity-'));
});
afterEach(() => rmSync(state, {recursive: true}));

/** `reported` is the UUID that the BMC of server2 reports. */
async function isOwnBmc(reported: string | undefined, {hangs = true, entry = {}} = {}) {
  const config = configOf(3, {power: [{hosts: 'server2', address: '192.0.2.1', user: 'a', password: 'b', ...entry}]});
  const connection = (host: string) => ({
    host,
    reader: {ping: async () => (hangs && host === 'server2' ? Promise.reject(new Error('timed out')) : 1)},
    inspector: {
      inspect: async () => ({stdout: `${uuids[host]}\nTo be filled by O.E.M.\n`}),
      powerState: async () => 'on',
      bmcIdentity: async () => identityOf([reported, 'To Be Filled By O.E.M.']),
    },
  });
  const deps = {config, transport: {connection}, state};
  return (await readPower(['server1', 'server2'], deps, new AbortController().signal)).hosts.server2.isOwnBmc;
}

it('compares the BMC with a running host, and later with the record of the hung host', async () => {
  expect(await isOwnBmc(uuids.server1, {hangs: false})).toBe(false);
  expect(await isOwnBmc(uuids.server2)).toBe(true);
  expect(await isOwnBmc('a-machine-of-another-cluster')).toBe(false);
  expect(await isOwnBmc(undefined)).toBeUndefined();
  expect(await isOwnBmc(uuids.server1, {entry: {verify_identity: false}})).toBeUndefined();
});

it('recognises the BMC of another running host without any record', async () => {
  expect(await isOwnBmc(uuids.server1)).toBe(false);
  expect(await isOwnBmc(uuids.server2)).toBeUndefined();
});

it('opens version 1 of the records', async () => {
  cpSync(
    join(import.meta.dirname, '../compat/host-identities/version-1.json'),
    identitiesPath(state, configOf().cluster.name),
  );
  expect(await isOwnBmc('4J86NZ2')).toBe(true);
});

it('recognises a UUID in the byte orders of SMBIOS and IPMI', () => {
  const bytes = fc.uniqueArray(fc.integer({min: 0x20, max: 0xff}), {minLength: 16, maxLength: 16});
  const smbios = [3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15];
  const identity = (order: readonly number[]) => identityOf([Buffer.from(order).toString('hex')]);
  const property = fc.property(bytes, (own) => {
    const swapped = smbios.map((index) => own[index]);
    for (const order of [own, own.toReversed(), swapped, swapped.toReversed()]) {
      expect(isSameMachine(identity(order), identity(own))).toBe(true);
      expect(isSameMachine(identity(order), identity(own.with(15, 0)))).toBe(false);
    }
  });
  fc.assert(property, {seed: 1});
});
