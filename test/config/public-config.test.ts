// The configuration that is stored on controllers gives the same probes and plans, and contains no secrets.

import {describe, expect, it} from 'vitest';
import {publicConfigText, readPublicConfig, secretValues} from '../../src/engine/config/public-config.ts';
import {resolveConfig} from '../../src/engine/config/resolve.ts';
import {clusterSchema} from '../../src/engine/config/schema.ts';

const config = resolveConfig(
  clusterSchema.parse({
    cluster: {name: 'c1'},
    environment: {DB_SLURM_PASSWORD: 'hidden-slurm'},
    nodes: {
      controllers: [
        {hostname: 'server1', ip_address: '10.0.0.1'},
        {hostname: 'server2', ip_address: '10.0.0.2', services: {mariadb: false}},
      ],
    },
    network: {vip: '10.0.0.100'},
    redis: {password: 'hidden-redis'},
    database: {password: 'hidden-db'},
  }),
  {},
);

describe('the configuration on a controller', () => {
  it('contains neither the value of a secret nor a placeholder for it', () => {
    const text = publicConfigText(config);
    expect(text).not.toMatch(/hidden|•/);
    expect(secretValues(readPublicConfig(text)).size).toBe(0);
  });

  it('reads back as the same configuration, apart from the secrets', () => {
    const read = readPublicConfig(publicConfigText(config));
    expect(JSON.parse(publicConfigText(read))).toEqual(JSON.parse(publicConfigText(config)));
    expect(read.nodes.controllers.map(({hostname, priority}) => [hostname, priority])).toEqual([
      ['server1', 100],
      ['server2', 90],
    ]);
  });

  it('refuses what it cannot read, naming the key', () => {
    expect(() => readPublicConfig('{}')).toThrow(/cluster/);
    expect(() => readPublicConfig('{')).toThrow(/not valid JSON/);
  });
});
