// A host's own ssh section.

import {expect, it} from 'vitest';
import {hostSshSchema} from '../../src/engine/config/ssh-schema.ts';
import {configOf} from '../actions/support/cluster.ts';

it('takes every key that it omits from the top-level section', () => {
  const ssh = {user: 'admin', become: 'sudo', host_key: 'accept-new', connect_timeout: 30, jump: 'gateway'};
  const {controllers, compute_nodes} = configOf().nodes;
  const withPort = (host: object) => ({...host, ssh: {port: 2222}});
  const {nodes} = configOf(3, {
    ssh,
    nodes: {controllers: controllers.map(withPort), compute_nodes: compute_nodes.map(withPort)},
  });
  for (const host of [...nodes.controllers, ...nodes.compute_nodes])
    expect(host.ssh).toMatchObject({...ssh, port: 2222});
});

it('has no default of its own for any key', () => {
  expect(hostSshSchema.parse({})).toEqual({});
});
