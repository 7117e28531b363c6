// What `web.apps` adds to a deployment.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {webPhase} from '../../src/actions/web/deploy.ts';
import {programText} from '../../src/assets.ts';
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
