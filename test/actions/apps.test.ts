// What `web.apps` adds to a deployment.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {siteFirewallCommands} from '../../src/actions/host/deploy-site-firewall.ts';
import {webPhase} from '../../src/actions/web/deploy.ts';
import {programText} from '../../src/assets.ts';
import {yamlProblems} from '../docs/support/yaml-examples.ts';
import {bareSnapshot, configOf} from './support/cluster.ts';

const compute_nodes = ['compute', 'viz'].map((node_type, index) => ({
  hostname: node_type,
  node_type,
  ip_address: `10.0.1.${index + 1}`,
  cpus: 4,
  memory: 4000,
}));

function planned(web: object) {
  const config = configOf(3, {
    web,
    nodes: {
      controllers: configOf(3).nodes.controllers.map(({hostname, ip_address}) => ({hostname, ip_address})),
      compute_nodes,
    },
  });
  const part = webPhase.plan(bareSnapshot(config), config);
  return (on: string) => JSON.stringify(part.kind === 'part' && part.steps.filter((each) => each.on === on));
}

it('deploys nothing unless web.apps is set', () => {
  expect(planned({})('viz')).toBe('[]');
  expect(planned({})('server1')).not.toContain('8443');
});

it('installs the chosen apps on marked nodes only, and opens their port', () => {
  const on = planned({apps: {built_in: ['desktop'], port: 9443}});
  expect(on('viz')).toContain('tigervnc');
  expect(on('viz')).not.toContain('jupyter');
  expect(on('compute')).toMatch(/^(?!.*tigervnc).*python3.*inventory/);
  expect(on('server1')).toContain('listen 9443 ssl');
});

it.each([
  [{}, ['8443', '8444-8493']],
  [{port: 8450}, ['8444-8493']],
  [{session_ports: {first: 9100, last: 9199}}, ['8443', '9100-9199']],
  [{domain: 'apps.example.net'}, ['8443']],
])('with %j, nginx and the firewall have the ports %j', (apps, ranges) => {
  const web = {domain: 'hpc.example.org', apps};
  const portsIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, ports]) => ports);
  expect(portsIn(planned(web)('server1'), /listen ([\d-]+) ssl;/g)).toEqual(ranges);
  const allowed = (tool: 'ufw' | 'firewalld') =>
    portsIn(siteFirewallCommands('server1', configOf(3, {web}), tool), /([\d:-]+)\/tcp/g);
  expect(allowed('firewalld')).toEqual(['80', '443', ...ranges]);
  expect(allowed('ufw')).toEqual(['80', '443', ...ranges.map((each) => each.replace('-', ':'))]);
});

it('adds the wildcard name and the key for grants only with web.apps.domain', () => {
  const withDomain = planned({domain: 'hpc.example.org', apps: {domain: 'apps.example.net'}})('server1');
  expect(withDomain).toContain('DNS:*.apps.example.net');
  expect(withDomain.match(/LoadCredential=app_key/g)).toHaveLength(1);
  expect(withDomain).toContain('/secrets/app_key"');
  expect(planned({apps: {}})('server1')).not.toMatch(/app_key|DNS:\*/);
});

it.each([
  ['apps: {session_ports: {first: 9000, last: 8000}}', /10 to 1000 ports/],
  ['apps: {session_ports: {first: 9000, last: 10000}}', /10 to 1000 ports/],
  ['apps: {domain: apps.example.net}', /requires web\.domain/],
  ['domain: a.example.org, apps: {domain: "*.example.net"}', /a domain name such as/],
  ['domain: a.example.org, tls: {mode: acme}, apps: {domain: apps.example.net}', /wildcard certificate/],
])('refuses the configuration %s', (web, problem) => {
  expect(yamlProblems(`web: {${web}}`)).toEqual([expect.stringMatching(problem)]);
});

it('shares one inventory between identical nodes, and updates it after a change', () => {
  const [folder, images] = [mkdtempSync(join(tmpdir(), 'nodes-')), mkdtempSync(join(tmpdir(), 'images-'))];
  const run = (verb: string, host: string) =>
    spawnSync('sh', ['-c', programText('apps/inventory.sh'), '', verb, folder, host, images]).status;
  expect([
    run('check', 'a'),
    run('write', 'a'),
    run('write', 'b'),
    run('check', 'a'),
    readdirSync(folder).length,
  ]).toEqual([1, 0, 0, 0, 3]);
  writeFileSync(join(images, '새 것.sif'), '', {mode: 0o644});
  expect([run('check', 'a'), run('write', 'a')]).toEqual([1, 0]);
  expect(
    readdirSync(folder)
      .filter((name) => name.startsWith('a@'))
      .map((name) => readFileSync(join(folder, name.slice(2)), 'utf8')),
  ).toEqual([expect.stringContaining(`${images}/새 것.sif\n`)]);
  for (const each of [folder, images]) rmSync(each, {recursive: true});
});
