// Imports the saved output of `ansible-inventory --list`. test/long/ansible.test.ts runs Ansible itself.

import {existsSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {afterEach, beforeEach, describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {HpchaError} from '../../src/base/core/error.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import {expandNodeRange, foldNodeRanges} from '../../src/engine/config/node-range.ts';
import {importHosts} from '../../src/terminal/ansible/import-hosts.ts';
import {parseList} from '../../src/terminal/ansible/read-inventory.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {fakeIo} from '../cli/fake-io.ts';
import {siteFile} from './site-file.ts';

let directory = '';
const file = () => join(directory, 'cluster.yaml');
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'hpcha-inventory-'));
});
afterEach(() => rmSync(directory, {recursive: true}));

async function run(...argv: string[]) {
  const io = fakeIo({cwd: directory, env: {PATH: directory}});
  return {code: await runProgram(argv, io), out: io.out(), err: io.err()};
}

function list(more = {}, groups = {}) {
  const size = {hpcha_cpus: 8, hpcha_memory: 16000};
  const hostvars = {
    head1: {ansible_host: '192.0.2.1', hpcha_vip: '192.0.2.100'},
    head2: {ansible_host: '192.0.2.2'},
    'head3.example.org': {ansible_ssh_host: {__ansible_unsafe: '192.0.2.3'}},
    n01: {ansible_host: '192.0.2.11', ...size},
    n02: {ansible_host: '192.0.2.12', ...size},
    door: {ansible_host: '192.0.2.20', ...size},
    ...more,
  };
  return JSON.stringify({
    _meta: {hostvars},
    all: {children: ['controllers', 'compute', 'login', ...Object.keys(groups)]},
    controllers: {hosts: ['head1', 'head2', 'head3.example.org']},
    compute: {children: ['rack1']},
    rack1: {hosts: ['n01', 'n02'], children: ['compute']},
    login: {hosts: ['door', 'head1']},
    ...groups,
  });
}

function init(content: string | Buffer, ...words: string[]) {
  writeFileSync(join(directory, 'list.json'), content);
  return run('config', 'init', file(), '--inventory', 'list.json', ...words);
}

describe('config init --inventory', () => {
  it('says how to save a list that PowerShell wrote in UTF-16', async () => {
    expect((await init(Buffer.from(`\ufeff${list()}`, 'utf16le'))).err).toContain('with the encoding UTF-8');
  });

  it.each([
    ['UTF-8', list()],
    ['UTF-8 from Windows', `\ufeff${list()}\r\n`],
  ])('creates a valid file with ranges from %s', async (_encoding, content) => {
    expect(await init(content)).toMatchObject({code: 0, err: ''});
    expect(parse(readFileSync(file(), 'utf8')).nodes).toEqual({
      controllers: [1, 2, 3].map((number) => ({hostname: `head${number}`, ip_address: `192.0.2.${number}`})),
      compute_nodes: [
        {hostname: 'n[01-02]', ip_address: '192.0.2.11', cpus: 8, memory: 16000},
        {hostname: 'door', ip_address: '192.0.2.20', node_type: 'login'},
      ],
    });
    expect((await loadConfig(file(), {})).config.network.vip).toBe('192.0.2.100');
  });

  it('invents no size for a node, so config check asks for it', async () => {
    await init(list({n02: {ansible_host: '192.0.2.12'}}));
    const {code, err} = await run('config', 'check', '--config', file());
    expect([code, err]).toEqual([78, expect.stringContaining('compute_nodes[1].cpus')]);
  });

  it("keeps one host's own ssh settings, and a dollar sign in them", async () => {
    await init(list({head2: {ansible_host: '192.0.2.2', ansible_user: 'a$b', ansible_port: '2222'}}));
    const {controllers} = (await loadConfig(file(), {})).config.nodes;
    expect(controllers.map(({ssh}) => `${ssh.user}:${ssh.port}`)).toEqual(['root:22', 'a$b:2222', 'root:22']);
  });

  it('names the hosts and the variables that it skips, and copies no password', async () => {
    const {code, err} = await init(
      list({head2: {ansible_host: '192.0.2.2', ansible_password: 'hunter2'}}, {storage: {hosts: ['nas1', 'nas2']}}),
    );
    expect([code, err]).toEqual([0, expect.stringMatching(/groups: nas\[1-2\]\nansible_password cannot be imported/)]);
    expect(readFileSync(file(), 'utf8')).not.toContain('hunter2');
  });

  it.each([
    ['a group that does not exist', list(), ['--compute', 'workers'], /no hosts in the group workers.*rack1/s],
    ['a template', list({n01: {ansible_host: '{{ net }}.11'}}), [], /ansible_host of n01 is a template/],
    ['an encrypted value', list({n01: {ansible_host: {__ansible_vault: 'x'}}}), [], /is encrypted/],
    ['a loopback address', list({n01: {ansible_host: '127.0.1.1'}}), [], /n01 has no IPv4 address/],
    ['a host without a name', list({}, {login: {hosts: ['192.0.2.9']}}), [], /192.0.2.9 is not a host name/],
    [
      'a comment in a value',
      list({n01: {ansible_host: '192.0.2.11', ansible_user: 'admin  # all'}}),
      [],
      /ansible_user of n01 .*comment/,
    ],
    ['two witnesses', list(), ['--witness', 'rack1'], /only one witness/],
    ['an INI file without Ansible', '[controllers]\nhead1\n', [], /ansible-inventory is not installed/],
  ])('refuses %s and creates no file', async (_name, content, words, message) => {
    const {code, err} = await init(content, ...words);
    expect([code, err, existsSync(file())]).toEqual([78, expect.stringMatching(message), false]);
  });

  it('imports and exports the storage addresses of a witness and a login node', async () => {
    const host = (last: number) => ({ansible_host: `192.0.2.${last}`, hpcha_storage_address: `198.51.100.${last}`});
    const hosts = {head1: {...host(1), hpcha_vip: '192.0.2.100'}, head2: host(2), w: host(3), door: host(20)};
    await init(list(hosts, {controllers: {hosts: ['head1', 'head2']}, witness: {hosts: ['w']}}));
    const exported = parse((await run('config', 'inventory', '--config', file())).out).all.hosts;
    expect(exported).toMatchObject({w: host(3), door: host(20)});
  });

  it('names each variable that it did not use, with the nearest key', async () => {
    const {err} = await init(
      list({head2: {ansible_host: '192.0.2.2', hpcha_gpus: 4, hpcha_feature: 'ib', hpcha_weight: 1}}),
    );
    expect(err).toMatch(
      /hpcha_gpus .*hpcha_gres\?\nhpcha_feature .*hpcha_features\?\nhpcha_weight was not imported\n$/,
    );
  });

  it('imports a node with an underscore in its name', async () => {
    await init(
      list(
        {gpu_node1: {ansible_host: '192.0.2.31', hpcha_cpus: 1, hpcha_memory: 1}},
        {compute: {hosts: ['gpu_node1']}},
      ),
    );
    expect((await loadConfig(file(), {})).config.nodes.compute_nodes[0].hostname).toBe('gpu_node1');
  });

  it.each(['--compute cpu --compute gpu', '--compute cpu,gpu'])('takes several groups with %s', async (words) => {
    await init(list({}, {cpu: {hosts: ['n01']}, gpu: {hosts: ['n02', 'n01']}}), ...words.split(' '));
    expect(parse(readFileSync(file(), 'utf8')).nodes.compute_nodes[0].hostname).toBe('n[01-02]');
  });

  it('writes a valid file for one controller, and says that it gives no failover', async () => {
    expect((await init(list({}, {controllers: {hosts: ['head1']}}))).err).toContain('one controller gives no failover');
    expect((await run('config', 'check', '--config', file())).code).toBe(0);
  });

  it('says immediately that two controllers need a witness', async () => {
    expect((await init(list({}, {controllers: {hosts: ['head1', 'head2']}}))).err).toContain('--witness');
  });

  it('names the variable that lets Ansible open its vault', async () => {
    const fails = '#!/bin/sh\necho "[ERROR]: Attempting to decrypt but no vault secrets found." >&2; exit 4';
    writeFileSync(join(directory, 'ansible-inventory'), fails, {mode: 0o700});
    expect((await init('[controllers]\nhead1\n')).err).toContain('ANSIBLE_VAULT_PASSWORD_FILE');
  });

  it('refuses an oversized file without reading it', async () => {
    writeFileSync(join(directory, 'large'), '');
    truncateSync(join(directory, 'large'), 2 ** 32);
    expect((await run('config', 'init', file(), '--inventory', 'large')).err).toContain('larger than 64 MiB');
  });

  it('refuses a group without an inventory', async () => {
    expect((await run('config', 'init', file(), '--login', 'doors')).err).toContain('--login needs --inventory');
  });

  it('resolves the name of a host that has no ansible_host', async () => {
    const resolveName = async (name: string) => (name === 'head2' ? '192.0.2.77' : undefined);
    const {nodes} = await importHosts(parseList('list', list({head2: {}})), {groups: {}, resolveName});
    expect(nodes.controllers[1]).toEqual({hostname: 'head2', ip_address: '192.0.2.77'});
  });

  it('ends with hosts or a configuration error, whatever the variables hold', async () => {
    const variable = fc.constantFrom('ansible_host', 'ansible_user', 'ansible_port', 'hpcha_aliases', 'hpcha_cpus');
    const hasExpectedEnd = async (n01: object) =>
      importHosts(parseList('list', list({n01: {ansible_host: '192.0.2.11', ...n01}})), {
        groups: {},
        resolveName: async () => undefined,
      }).then(
        ({nodes}) => nodes.controllers.length === 3,
        (error) => error instanceof HpchaError && error.code === 'config',
      );
    await fc.assert(fc.asyncProperty(fc.dictionary(variable, fc.jsonValue()), hasExpectedEnd), {
      seed: 38,
      numRuns: 300,
    });
  });
});

it('config inventory lists the hosts by role, without passwords, and marks text that Ansible would evaluate', async () => {
  const nodes = [
    "{hostname: 'n[1-2]', ip_address: 192.0.2.11, cpus: 8, memory: 16000, options: {Comment: '{{7}}'}}",
    '{hostname: door, ip_address: 192.0.2.20, node_type: login}',
  ];
  writeFileSync(file(), siteFile({nodes}), {mode: 0o600});
  const {out, err} = await run('config', 'inventory', '--config', file());
  expect(out, err).toContain('Comment: !unsafe "{{7}}"');
  expect(out).not.toMatch(/for-(mariadb|redis|slurmdbd|sessions)/);
  const {hosts, children} = parse(out, {logLevel: 'error'}).all;
  expect(hosts.n2).toMatchObject({ansible_host: '192.0.2.12', ansible_user: 'root', hpcha_cpus: 8});
  expect(children).toEqual({
    controllers: {hosts: {head1: {}, head2: {}, head3: {}}},
    compute: {hosts: {n1: {}, n2: {}}},
    login: {hosts: {door: {}}},
  });
});

it('nodes that are folded into ranges keep their names, addresses and order', () => {
  const node = fc.record({
    name: fc.constantFrom('n8', 'n9', 'n10', 'n09', 'n11', 'g1a', 'g2a', 'door'),
    step: fc.constantFrom(1, 1, 1, 2),
  });
  fc.assert(
    fc.property(fc.uniqueArray(node, {selector: ({name}) => name}), (drawn) => {
      const nodes = drawn.map(({name, step}, index) => ({hostname: name, ip_address: `10.0.${step}.${index}`}));
      expect(foldNodeRanges(nodes).flatMap(expandNodeRange)).toEqual(nodes);
    }),
    {seed: 38, numRuns: 1000},
  );
});
