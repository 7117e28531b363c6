// Galera's servers compare the cluster's name byte by byte, so a name in Korean is not what they are given.

import {expect, it} from 'vitest';
import {serverSettings} from '../../../src/actions/mariadb/deploy-server.ts';
import {galeraName} from '../../../src/engine/cluster/galera-name.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';

it.each([
  ['my-cluster', 'my-cluster'],
  ['한국 연구소', 'hanguk'],
])('%s is known to Galera as %s', (name, known) => {
  const config = configOf(3, {cluster: {name}, slurm: {cluster_name: 'hanguk'}});
  const [controller] = config.nodes.controllers;
  if (controller === undefined) throw new Error('no controller');
  expect(galeraName(config)).toBe(known);
  expect(serverSettings(controller, bareSnapshot(config), config)).toMatchObject({cluster: known});
});
