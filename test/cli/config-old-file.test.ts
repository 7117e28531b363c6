// The `config` commands with a legacy file: a short report, a harmless import, and values for scripts.

import {mkdtempSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {oldSample} from '../config/legacy/old-sample.ts';
import {fakeIo} from './fake-io.ts';

let directory = '';
let old = '';

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-old-'));
  old = join(directory, 'my_multihead_cluster.yaml');
  writeFileSync(old, oldSample, {mode: 0o600});
});
afterEach(() => rmSync(directory, {recursive: true, force: true}));

async function run(...argv: string[]): Promise<{code: number; out: string; err: string; lines: number}> {
  const io = fakeIo({cwd: directory});
  const code = await runProgram(argv, io);
  return {code, out: io.out(), err: io.err(), lines: `${io.out()}${io.err()}`.trimEnd().split('\n').length};
}

describe('config check of an old file', () => {
  it('prints at most 30 lines and exits with 0', async () => {
    const {code, out, err, lines} = await run('config', 'check');
    expect({code, err}).toEqual({code: 0, err: ''});
    expect(lines).toBeLessThanOrEqual(30);
    expect(out).toMatch(/used, \d+ of them translated/);
    expect(out).toMatch(/\d+ ignored/);
    expect(out).toMatch(/tmp_disk_mb: .* it now takes effect/);
    expect(out).toMatch(/line \d+, shared_storage.glusterfs.options.network.ping-timeout: file access blocks for 10 s/);
    expect(out).toContain('lab-seven: 3 controllers, 3 compute nodes');
  });

  it('is in Korean with --lang ko', async () => {
    const {out} = await run('config', 'check', '--lang', 'ko');
    expect(out).toContain('무시됨');
    expect(out).not.toMatch(/^ {4}line \d/m);
  });

  it('names every key with --all', async () => {
    const {out} = await run('config', 'check', '--all');
    expect(out).toContain('cgroup.constrain_devices');
    expect(out).toContain('nodes.controllers[].hardware.disk_gb');
  });

  it('lists the outcome of every key in its JSON', async () => {
    const parsed: unknown = JSON.parse((await run('config', 'check', '--json')).out);
    expect(parsed).toMatchObject({
      schema: 1,
      valid: true,
      keys: {'cgroup.constrain_devices': 'translated', stage: 'unread'},
    });
  });
});

describe('the same message for many hosts', () => {
  const many = Array.from(
    {length: 25},
    (_, index) => `    - {hostname: n${index}, ip_address: 172.20.5.${index + 1}, cpus: none, memory: 1}`,
  );
  const text = `cluster: {name: c}
nodes:
  controllers:
    - {hostname: a1, ip_address: 172.20.4.1}
  compute_nodes:
${many.join('\n')}
network: {vip: 172.20.4.100}
`;

  it('is one line with a count, and one by one with --all', async () => {
    writeFileSync(old, text);
    const {code, err, lines} = await run('config', 'check');
    expect(code).toBe(78);
    expect(err).toMatch(
      /25 errors[\s\S]*:6:\d+: nodes.compute_nodes\[0\].cpus: .* \(and 24 more like it: lines 7, 8, 9, 10, 11 …\)/,
    );
    expect(lines).toBeLessThan(5);
    expect((await run('config', 'check', '--all')).lines).toBeGreaterThan(25);
    expect((await run('config', 'check', '--lang', 'ko')).err).toContain('같은 내용 24건 더 있음');
  });
});

describe('the same decision for many hosts', () => {
  it('is grouped regardless of the host names', async () => {
    const names = ['alpha', 'beta', 'gamma', 'delta'];
    const nodes = names.map((name, index) => `    - {hostname: ${name}, ip_address: 172.20.6.${index + 1}}\n`);
    writeFileSync(old, oldSample.replace('  compute_nodes:\n', `  compute_nodes:\n${nodes.join('')}`));
    const {code, out} = await run('config', 'check');
    expect(code).toBe(0);
    expect(out.match(/Slurm uses only 1 CPU of/g)).toHaveLength(1);
    expect(out).toMatch(/1 CPU of alpha \(and 3 more like it: lines/);
  });
});

describe('other commands with an old file', () => {
  it('print one warning about the open decisions', async () => {
    const {code, err} = await run('drill', 'list');
    expect(code).toBe(0);
    expect(err.split('\n').length).toBeLessThanOrEqual(3);
  });
});

describe('config import', () => {
  it('writes a private file next to the original, which is unchanged', async () => {
    const {code, out} = await run('config', 'import', old);
    expect(code).toBe(0);
    const written = join(directory, 'my_multihead_cluster.new.yaml');
    expect(out).toContain(written);
    expect(statSync(written).mode & 0o777).toBe(0o600);
    expect(readFileSync(old, 'utf8')).toBe(oldSample);
    expect(await run('config', 'check', '--config', written)).toMatchObject({code: 0, err: '', lines: 1});
  });

  it('overwrites only with --force, and never the original', async () => {
    const output = join(directory, 'new.yaml');
    writeFileSync(output, 'mine', {mode: 0o644});
    expect((await run('config', 'import', old, '--output', output)).code).toBe(77);
    expect(readFileSync(output, 'utf8')).toBe('mine');
    expect((await run('config', 'import', old, '--output', output, '--force')).code).toBe(0);
    expect(statSync(output).mode & 0o777).toBe(0o600);
    expect((await run('config', 'import', old, '--output', old, '--force')).code).toBe(77);
    expect((await run('config', 'import', output)).code).toBe(77);
    expect(readFileSync(old, 'utf8')).toBe(oldSample);
  });
});

describe('config get', () => {
  const values: readonly (readonly [string, string])[] = [
    ['network.vip.address', '172.20.4.100'],
    ['network.vip', '172.20.4.100'],
    ['cluster_info.cluster_name', 'lab-seven'],
    ['cluster.name', 'lab-seven'],
    ['nodes.controllers[1].hostname', 'head-b'],
    ['nodes.controllers.1.ip_address', '172.20.4.12'],
    ['nodes.controllers[].hostname', 'head-a\nhead-b\nhead-c'],
    ['shared_storage.glusterfs.mount_point', '/mnt/gluster'],
    ['thresholds.disk_warning_percent', '80'],
  ];

  it.each(values)('%s is %j, in the old file and in the imported one', async (key, value) => {
    await run('config', 'import', old);
    for (const file of [old, join(directory, 'my_multihead_cluster.new.yaml')]) {
      expect(await run('config', 'get', key, '--config', file)).toMatchObject({code: 0, out: `${value}\n`, err: ''});
    }
  });

  it('prints a password only with --reveal', async () => {
    for (const key of [
      'redis.password',
      'database.mariadb.root_password',
      'environment.REDIS_PASSWORD',
      'cluster_info.ssh_password',
    ]) {
      const refused = await run('config', 'get', key);
      expect(refused, key).toMatchObject({code: 77, out: ''});
      expect(refused.err).toContain('--reveal');
    }
    expect((await run('config', 'get', 'redis.password', '--reveal')).out).toBe('redis$word\n');
    expect((await run('config', 'get', 'cluster_info')).out).toContain('"ssh_password":"•••"');
    expect((await run('config', 'get', 'network', '--json')).out).not.toContain('vrrp-old');
  });

  it('distinguishes an unset key from an unknown one', async () => {
    expect(await run('config', 'get', 'slurm.prefix')).toMatchObject({code: 1, out: ''});
    expect(await run('config', 'get', 'network.vip_prefx')).toMatchObject({
      code: 64,
      out: '',
      err: expect.stringContaining('did you mean "network.vip_prefix"?'),
    });
  });
});
