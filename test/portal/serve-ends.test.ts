// A service that cannot start ends, so that systemd starts it again: it must not live on without listening.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {createServer} from 'node:net';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {identity} from './support/internal-tls.ts';

const address = '127.0.0.93';
const filesPort = 5002;

/** Resolves to the exit code and the output of the files service. */
async function serveOnTakenPort(more: object = {}) {
  const taken = createServer();
  taken.listen(filesPort, address);
  await once(taken, 'listening');
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-serve-'));
  onTestFinished(() => {
    taken.close();
    rmSync(folder, {recursive: true, force: true});
  });
  const settings = {
    ...{cluster: 'test', node: 'server1', listen: [address], vip: '10.0.0.1', origins: ['https://10.0.0.1']},
    controllers: [{hostname: 'server1', address}],
    tokenKey: 'A'.repeat(43),
    database: {host: address, port: 1, name: 'auth_db', user: 'auth'},
    redis: {mode: 'sentinel', masterName: 'hpcha', nodes: [{host: address, port: 1}]},
    files: {mount: '/mnt/glusterfs', roots: ['home/{user}'], maxUploadBytes: 1},
    slurm: {enabled: false, bin: '/usr/bin'},
    prometheus: null,
    ...more,
  };
  writeFileSync(join(folder, 'web.json'), JSON.stringify(settings));
  writeFileSync(join(folder, 'redis'), 'password');
  writeFileSync(join(folder, 'internal_tls'), identity.reveal());
  const main = resolve(import.meta.dirname, '../../src/main.ts');
  const words = ['serve', 'files', '--settings', join(folder, 'web.json'), '--credentials', folder];
  const service = spawn(process.execPath, [main, ...words], {stdio: ['ignore', 'pipe', 'pipe']});
  let said = '';
  for (const stream of [service.stdout, service.stderr]) stream.on('data', (data: Buffer) => (said += data.toString()));
  const [code] = await once(service, 'close');
  return {code, said};
}

it('ends with its reason where its port is taken, although Redis is still being looked for', async () => {
  const {code, said} = await serveOnTakenPort();
  expect(said).toMatch(/EADDRINUSE|in use|taken/);
  expect(code).toBeGreaterThan(0);
});

it('applies web.ca_file before it listens, and logs a file that it cannot read', async () => {
  const {said} = await serveOnTakenPort({outgoing: {caFile: '/nonexistent/ca.pem', hasProxy: false}});
  expect(said).toMatch(/outgoing-setting-ignored.*web\.ca_file is not a readable PEM certificate/);
});
