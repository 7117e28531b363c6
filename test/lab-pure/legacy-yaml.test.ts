// The lab's cluster in the format of the earlier scripts names the same machines, addresses and passwords as today's file.

import {describe, expect, it} from 'vitest';
import {parse} from 'yaml';
import {clusterYaml, newPasswords} from '../../src/lab/cluster-yaml.ts';
import {legacyYaml} from '../../src/lab/legacy-yaml.ts';
import {hostSpecs} from '../../src/lab/naming.ts';
import {labPaths, labRoot} from '../../src/lab/paths.ts';
import type {LabState} from '../../src/lab/state.ts';
import {parseTraits} from '../../src/lab/traits.ts';

const paths = labPaths(labRoot({HPCHA_LAB_DIR: '/srv/labs'}), 'demo');
const state: LabState = {
  schema: 1,
  name: 'demo',
  index: 3,
  base: 'b',
  repo: 'r',
  release: 'bullseye',
  traits: parseTraits('ubuntu'),
  configHash: '',
  machines: hostSpecs(3, 3, 2).map((spec) => ({...spec, power: 'off', link: 'up', groups: []})),
};
const passwords = newPasswords();
const hardware = {cpus: 2, memoryMb: 1024};
const old = parse(legacyYaml(paths, state, passwords, hardware));
const today = parse(clusterYaml(paths, state, passwords, hardware));

describe('the cluster of a lab in the earlier format', () => {
  it('has the machines of today’s file, each with its login', () => {
    const places = (nodes: readonly Record<string, unknown>[]) =>
      nodes.map(({hostname, ip_address}) => [hostname, ip_address]);
    expect(places(old.nodes.controllers)).toEqual(places(today.nodes.controllers));
    expect(places(old.nodes.compute_nodes)).toEqual(places(today.nodes.compute_nodes));
    for (const node of [...old.nodes.controllers, ...old.nodes.compute_nodes]) {
      expect(node.ssh_user).toBe('operator1');
      expect(node.ssh_key_path).toBe(today.ssh.identity_file);
    }
    expect(old.network.vip.address).toBe(today.network.vip);
  });

  it('defines every password that it uses, with today’s value', () => {
    const used = [...JSON.stringify(old).matchAll(/\$\{([A-Z_]+)\}/g)].map(([, name = '']) => name);
    expect(used.length).toBeGreaterThan(3);
    for (const name of used) expect(Object.values(today.environment)).toContain(old.environment[name]);
  });
});
