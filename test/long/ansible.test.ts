// Debian's Ansible reads the inventory that is exported, and parses the one that is imported.

import {mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {execa} from 'execa';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {parse} from 'yaml';
import {loadConfig} from '../../src/engine/config/load.ts';
import {debianProgram} from '../browser/chromium/open-browser.ts';
import {cli} from '../lab/support/cli.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';

let site: OwnLab;
const path = (name: string) => join(site.lab.paths.dir, 'ansible', name);
const ansible = (...words: string[]) =>
  execa('ansible', ['--inventory', path('exported.yaml'), ...words], {stdin: 'ignore', env: {LC_ALL: 'C.UTF-8'}});

async function exportInventory() {
  const {stdout, stderr, exitCode} = await cli(['config', 'inventory', '--config', site.config]);
  expect(exitCode, stderr).toBe(0);
  writeFileSync(path('exported.yaml'), stdout);
}

beforeAll(async () => {
  expect(debianProgram('/usr/bin/ansible', ['ansible-core'])).toBeDefined();
  site = await ownLab('ansible', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  mkdirSync(path('site/group_vars'), {recursive: true});
});
afterAll(() => site.end());

it('Ansible reaches every host through the exported inventory', async () => {
  await exportInventory();
  const {stdout} = await ansible('controllers:compute', '--one-line', '-m', 'raw', '-a', 'hostname');
  expect(stdout.match(/^(\w+) .*\(stdout\) \1\b/gm), stdout).toHaveLength(5);
});

it('an exported inventory is imported with the same hosts', async () => {
  const imported = await cli(['config', 'init', path('again.yaml'), '--inventory', path('exported.yaml')]);
  expect(imported.exitCode, imported.stderr).toBe(0);
  const hostsOf = async (file: string) =>
    JSON.parse(JSON.stringify((await loadConfig(file, {})).config.nodes), (key, value) =>
      key === 'ssh' ? [value.user, value.port, value.identity_file] : value,
    );
  expect(await hostsOf(path('again.yaml'))).toEqual(await hostsOf(site.config));
});

it('Ansible does not evaluate text from the configuration', async () => {
  site.edit((file) => file.setIn(['nodes', 'compute_nodes', 0, 'options'], {Comment: '{{6*7}}'}));
  await exportInventory();
  expect((await ansible('node001', '-m', 'debug', '-a', 'var=hpcha_options')).stdout).toContain('{{6*7}}');
});

it("a site's INI file with ranges, nested groups and group_vars is imported", async () => {
  writeFileSync(path('site/group_vars/gpu.yml'), 'hpcha_gres: gpu:a100:4\nhpcha_cpus: 64\n');
  writeFileSync(
    path('site/hosts'),
    `[head]
${[1, 2, 3].map((number) => `head${number} ansible_host=192.0.2.${number}`).join('\r\n')}
[gpu]
g01 ansible_host=192.0.2.11
g02 ansible_host=192.0.2.12
[slurm:children]
gpu
[storage]
nas[1:3]
[all:vars]
ansible_user=ops
hpcha_memory=500000
hpcha_vip=192.0.2.100
`,
  );
  const words = ['--inventory', path('site/hosts'), '--controllers', 'head', '--compute', 'slurm'];
  const {stderr} = await cli(['config', 'init', path('site.yaml'), ...words]);
  expect(stderr).toContain('nas[1-3]');
  expect(parse(readFileSync(path('site.yaml'), 'utf8'))).toMatchObject({
    ssh: {user: 'ops'},
    nodes: {compute_nodes: [{hostname: 'g[01-02]', cpus: 64, memory: 500000, gres: 'gpu:a100:4'}]},
  });
  expect((await cli(['config', 'check', '--config', path('site.yaml')])).exitCode).toBe(0);
});

it("a file that Ansible cannot parse is refused with Ansible's reason", async () => {
  writeFileSync(path('broken'), '[controllers]\nhead1 ansible_host\n');
  const {exitCode, stderr} = await cli(['config', 'init', path('none.yaml'), '--inventory', path('broken')]);
  expect([exitCode, stderr]).toEqual([78, expect.stringMatching(/Expected\s+key=value/)]);
});
