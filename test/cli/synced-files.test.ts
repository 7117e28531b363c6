// The operator's configuration and key exist only on the console's host, which is often one of the controllers.

import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {writeAudit} from '../../src/engine/runner/audit/replicas.ts';
import {makePermit} from '../../src/engine/runner/permit.ts';
import {ownKey} from '../../src/engine/transport/own-key.ts';
import {writePrivate} from '../../src/terminal/cli/config/write-private.ts';
import {editableConfig} from '../../src/terminal/cli/edit-config.ts';
import {labConfig} from '../support/lab-config.ts';
import {watchOwnSyncs} from '../support/synced-files.ts';

let home: string;
let isSynced: (path: string) => boolean;

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'hpcha-synced-'));
  vi.stubEnv('HOME', home);
  vi.stubEnv('SSH_AUTH_SOCK', '');
  isSynced = await watchOwnSyncs();
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(home, {recursive: true});
});

it('syncs a new configuration file and its directory', async () => {
  await writePrivate(join(home, 'cluster.yaml'), '# new\n', false);
  expect([join(home, 'cluster.yaml'), home].map(isSynced)).toEqual([true, true]);
});

it('syncs an edited configuration file and its previous version, which keeps its bytes', async () => {
  const original = '\ufeff# old\r\n';
  writeFileSync(join(home, 'cluster.yaml'), original);
  const {file, before, write} = await editableConfig({env: {}}, join(home, 'cluster.yaml'), 'en');

  await write('# new\n');

  expect([file, before].map((path) => readFileSync(path, 'utf8'))).toEqual(['# new\n', original]);
  expect([file, before, home].map(isSynced)).toEqual([true, true, true]);
});

it('syncs a generated SSH key before the hosts begin to depend on it', async () => {
  const {generated} = await ownKey(labConfig().nodes.controllers[0]);
  expect(generated.path).toBe(join(home, '.ssh/id_ed25519'));

  await generated.write();

  expect([generated.path, `${generated.path}.pub`].map(isSynced)).toEqual([true, true]);
});

it("syncs the console's audit log and its name", async () => {
  await writeAudit({cluster: 'test'}, home, [], makePermit('test', 'hash'));
  expect(['audit/test.jsonl', 'audit/console-id'].map((name) => isSynced(join(home, name)))).toEqual([true, true]);
});
