// `config check` calls a file valid only if the cluster that it describes can run jobs as written.

import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import {slurmConf} from '../../src/actions/slurm/conf.ts';
import {maskContent} from '../../src/base/core/secret.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from '../cli/fake-io.ts';
import {siteFile} from './site-file.ts';

const directory = mkdtempSync(join(tmpdir(), 'hpcha-deployable-'));
const path = join(directory, 'cluster.yaml');
afterAll(() => rmSync(directory, {recursive: true}));

async function check(text: string) {
  writeFileSync(path, text, {mode: 0o600});
  const io = fakeIo({cwd: directory});
  return {code: await runProgram(['config', 'check', '--config', path], io), err: io.err()};
}

const refusal = (message: RegExp) => ({code: 78, err: expect.stringMatching(message)});
const withNode = (keys: string) => siteFile({nodes: [`{hostname: n1, ip_address: 192.0.2.11, memory: 9, ${keys}}`]});
const withSlurm = (section: string) => siteFile({rest: `slurm: ${section}`});

/** The slurm.conf of a file that passes the check. */
async function confOf(text: string): Promise<string> {
  expect(await check(text)).toMatchObject({code: 0});
  return maskContent(slurmConf((await loadConfig(path, {})).config, 'linuxproc'));
}

describe('the CPUs of a node', () => {
  it.each([
    [
      'threads_per_core: 2, options: {Boards: 1, SocketsPerBoard: 2, CoresPerSocket: 8}',
      'Boards=1 CoresPerSocket=8 SocketsPerBoard=2 ThreadsPerCore=2',
    ],
    ['threads_per_core: 2, options: {CoresPerSocket: 8}', 'CoresPerSocket=8 Sockets=2 ThreadsPerCore=2'],
    ['threads_per_core: 2, options: {sockets: 4}', 'CoresPerSocket=4 ThreadsPerCore=2 sockets=4'],
    ['options: {Boards: 2, SocketsPerBoard: 2}', 'Boards=2 CoresPerSocket=8 SocketsPerBoard=2'],
    ['options: {CoresPerSocket: 8}', 'CoresPerSocket=8'],
    ['sockets: 2', 'CoresPerSocket=16 Sockets=2 ThreadsPerCore=1'],
  ])('32 with %s become %s', async (keys, settings) => {
    const conf = await confOf(withNode(`cpus: 32, ${keys}`));
    expect(
      conf
        .match(/\b(Boards|Sockets|Cores|Threads)\w*=\d+/gi)
        ?.toSorted()
        .join(' '),
    ).toBe(settings);
  });

  it.each(['cpus: 30, sockets: 4', 'cpus: 32, options: {Sockets: 2, CoresPerSocket: 8}'])(
    'are refused with %s',
    async (keys) => {
      expect(await check(withNode(keys))).toEqual(refusal(/cpus: .*sockets/));
    },
  );

  it('do not keep a deployed cluster from being monitored or started', async () => {
    await check(withNode('cpus: 30, sockets: 4'));
    const {warnings, setupWarnings} = await loadConfig(path, {});
    expect(warnings.filter(({key}) => key.includes('cpus'))).toEqual([]);
    expect(setupWarnings).toMatchObject([{level: 'warning', key: 'nodes.compute_nodes[0].cpus'}]);
  });
});

describe('an address', () => {
  const range = (name: string, first: string, network?: string) =>
    siteFile({network, nodes: [`{hostname: '${name}', ip_address: ${first}, cpus: 1, memory: 9}`]});

  it.each([
    ['n[1-4]', '192.0.2.253', /n3 .*192\.0\.2\.255/],
    ['n1', '192.0.2.0', /n1 .*192\.0\.2\.0,/],
  ])('of %s from %s is refused', async (name, first, message) => {
    expect(await check(range(name, first))).toEqual(refusal(message));
  });

  it('may end in 255 inside a larger subnet', async () => {
    expect((await check(range('n[1-4]', '192.0.2.253', '{vip: 192.0.2.100/22}'))).code).toBe(0);
  });
});

describe('a Slurm setting', () => {
  it.each([
    ['{lines: [SchedulerParameters=no_backup_scheduling]}', /no_backup_scheduling/],
    ['{options: {SelectType: select/linear, SelectTypeParameters: CR_Core}}', /select\/linear.*CR_Memory/s],
    ['{partitions: [{name: cpu, options: {DefaultTime: soon}}]}', /DefaultTime: .*24h/],
    ['{options: {DefMemPerCPU: plenty}}', /DefMemPerCPU: .*4G/],
    ['{topology: topology.conf}', /slurm\.topology: .*topology\.conf/],
    ['{include: [more.conf]}', /slurm\.include\[0\]: .*more\.conf/],
  ])('%s is refused', async (section, message) => {
    expect(await check(withSlurm(section))).toEqual(refusal(message));
  });

  it.each(['{options: {SelectType: select/linear}}', '{lines: [SelectType=select/linear]}'])(
    '%s gets no parameters for cores',
    async (section) => {
      expect(await confOf(withSlurm(section))).not.toContain('CR_Core');
    },
  );

  it('may have a time or a size with a unit', async () => {
    const conf = await confOf(
      withSlurm('{options: {DefMemPerCPU: 2G}, partitions: [{name: cpu, options: {DefaultTime: 4h}}]}'),
    );
    expect(conf).toMatch(/DefaultTime=0-04:00:00/);
    expect(conf).toMatch(/DefMemPerCPU=2048$/m);
  });

  it.each(['qos: students', 'options: {AllowQos: "normal,students"}'])(
    'with the unknown QOS in %s is warned about',
    async (keys) => {
      const result = await check(withSlurm(`{qos: {student: {}}, partitions: [{name: cpu, ${keys}}]}`));
      expect(result).toEqual({code: 0, err: expect.stringMatching(/QOS students .*did you mean student\?/s)});
    },
  );
});

it('a file to copy must exist, unless it is optional', async () => {
  expect(await check(siteFile({rest: 'files: [{source: a.sif, to: /opt/a.sif}]'}))).toEqual(refusal(/a\.sif/));
  expect((await check(siteFile({rest: 'files: [{source: a.sif, to: /opt/a.sif, optional: true}]'}))).code).toBe(0);
});

it.each(['admin  # the same on all hosts', ''])('the ssh user "%s" is refused in plain words', async (user) => {
  expect(await check(siteFile({rest: `ssh: {user: '${user}'}`}))).toEqual(refusal(/an account name without spaces/));
});

describe('an app', () => {
  const withApp = (keys: string) => siteFile().replace('web: {', `web: {apps: {own: {a: {title: A, ${keys}}}}, `);

  it.each([
    ["script: id, slurm: {time: '01:00:00', mem: 4G}", /timeLimit.*memory/s],
    ['script: id, slurm: {cpus-per-task: 2}', /cpusPerTask/],
    ["script: id, slurm: {timeLimit: '{hours}h'}", /no field hours/],
    ['script: id, slurm: {memory: plenty}', /slurm\.memory: /],
    ['script: "#!/bin/tcsh\\necho $n", fields: {n: {type: number}}', /script: .*bash/],
    ['script: id, fields: {n: {type: choice}}', /choices/],
  ])('with %s is refused', async (keys, message) => {
    expect(await check(withApp(keys))).toEqual(refusal(message));
  });

  it('may fill its options from fields, and may have braces in a text', async () => {
    const keys = "script: id, fields: {hours: {type: number}}, slurm: {timeLimit: '{hours}h', comment: '{x}', gpus: 1}";
    expect((await check(withApp(keys))).code).toBe(0);
  });
});
