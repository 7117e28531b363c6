// An operation that the Runner has finished survives a power failure that follows immediately.

import {afterAll, beforeAll, expect, it} from 'vitest';
import type {Operation} from '../../../src/base/core/operation.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import type {ApplyContext} from '../../../src/engine/runner/operations/contract.ts';
import {applyOperation, inspectOperation} from '../../../src/engine/runner/operations/registry.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import {bringUp} from '../../../src/lab/bring-up.ts';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {labRoot} from '../../../src/lab/paths.ts';
import {takeDown} from '../../../src/lab/take-down.ts';
import {applyContext} from '../support/acts.ts';

const name = 'labdurable';
const root = labRoot(process.env);
const quiet = (): void => undefined;
const owner = {owner: 'root', group: 'root'};

let lab: Lab;

beforeAll(async () => {
  await bringUp({root, name, controllers: 1, compute: 0, traits: ['quick'], progress: quiet});
  lab = await openLab(name);
}, 900_000);

afterAll(async () => {
  if (lab !== undefined) await takeDown(root, name, true, quiet);
}, 120_000);

async function connected<T>(work: (context: ApplyContext, signal: AbortSignal) => Promise<T>): Promise<T> {
  const {config, secrets} = await loadConfig(lab.config, process.env);
  const transport = openTransport(config, {secrets});
  try {
    return await work(applyContext(transport.connection('server1'), secrets), AbortSignal.timeout(300_000));
  } finally {
    await transport.close();
  }
}

it.each<[string, Operation]>([
  ['a file', {kind: 'file', path: '/etc/durable/file', content: ['kept\n'], mode: '0640', ...owner, marks: []}],
  ['a directory', {kind: 'directory', path: '/var/lib/durable/below', mode: '0750', ...owner}],
  ['a user', {kind: 'user', name: 'durable', group: 'durable', home: '/', shell: '/bin/false', system: true}],
  ['an enabled unit', {kind: 'unit', unit: 'systemd-network-generator.service', enabled: true}],
  ['a masked unit', {kind: 'unit', unit: 'systemd-hostnamed.service', masked: 'persistent'}],
  ['a package', {kind: 'package', names: ['logrotate']}],
])('%s is in place after a power failure', async (_, operation) => {
  const isNeeded = async (): Promise<boolean> =>
    (await connected((context, signal) => inspectOperation(operation, context, signal))).needed;
  expect(await isNeeded()).toBe(true);
  await connected((context, signal) => applyOperation(operation, context, signal));
  await lab.poweroff('server1');
  await lab.poweron('server1');
  expect(await isNeeded()).toBe(false);
  if (operation.kind === 'package')
    expect(await lab.ssh('server1', 'dpkg --verify logrotate | grep -v /usr/share/; dpkg --audit')).toMatchObject({
      stdout: '',
    });
});
