// How a session gets its port, and how the port is read from its ID.

import {mkdtempSync, readdirSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {expect, it, onTestFinished} from 'vitest';
import {appsSchema} from '../../../src/engine/config/app-schema.ts';
import {claimPort} from '../../../src/portal/apps/claim-port.ts';
import {randomIdSchema} from '../../../src/portal/apps/requests.ts';
import {portOfSession, sessionIdFor} from '../../../src/portal/apps/session-origin.ts';

const apps = appsSchema.parse({});
const ports = Array.from({length: 10}, (_, index) => 9000 + index);

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-ports-'));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  return folder;
}

it('reads the port from an ID if it is in the range', () => {
  const anyPort = fc.oneof(fc.integer({min: 8440, max: 8500}), fc.integer({min: 1024, max: 65_535}));
  fc.assert(
    fc.property(fc.stringMatching(/^[a-z][a-z0-9.]{0,15}$/), anyPort, (unix, port) => {
      const id = randomIdSchema.parse(sessionIdFor(unix, port));
      expect(portOfSession(apps, unix, id)).toBe(port >= 8444 && port <= 8493 ? port : 8443);
    }),
    {seed: 33},
  );
});

it('reads a stored ID for its own account only', () => {
  expect(['kim', 'lee'].map((unix) => portOfSession(apps, unix, '2102abcdef81dd34'))).toEqual([8450, 8443]);
});

it('uses every port before it reuses one, and keeps a bounded number of claims', async () => {
  const folder = newFolder();
  writeFileSync(join(folder, 'a stray file'), '');
  const claimed: number[] = [];
  for (let count = 0; count < 80; count++) claimed.push(await claimPort(folder, ports, new Set()));
  expect(claimed.slice(0, 10).sort()).toEqual(ports);
  expect(claimed.slice(10)).toEqual(claimed.slice(0, -10));
  expect(readdirSync(folder).length).toBeLessThan(70);
});

it('gives concurrent starts different ports', async () => {
  const folder = newFolder();
  writeFileSync(join(folder, '7'), '');
  const claimed = await Promise.all(ports.map(() => claimPort(folder, ports, new Set())));
  expect(claimed.sort()).toEqual(ports);
});

it('skips ports that are in use, and refuses if none is free', async () => {
  const folder = newFolder();
  expect(await claimPort(folder, ports, new Set(ports.slice(1)))).toBe(9000);
  await expect(claimPort(folder, ports, new Set(ports))).rejects.toMatchObject({refusal: 'sessions-too-many'});
});
