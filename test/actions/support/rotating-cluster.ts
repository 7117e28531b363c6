// A serving cluster that has every secret, for the plans of `rotate`.

import {plannerOf} from '../../../src/actions/registry.ts';
import {hostFacts} from '../../probes/support/readings.ts';
import {seen, unit, withReadings} from './cluster.ts';
import {hosts} from './healthy.ts';
import {configWith, servingCluster} from './serving-cluster.ts';

export const configWithAllSecrets = configWith(3, {
  network: {vip: '10.0.0.100', vip_ssh_port: 22},
  backup: {repository: '/mnt/far/hpc', password: 'long-enough'},
  web: {apps: {domain: 'apps.site.test'}},
});

/** `setup` refuses to turn Gluster's TLS on in a serving cluster, so only its own rotation has it. */
export function configToRotate(secret: string) {
  const {storage} = configWithAllSecrets;
  const withTls = {...configWithAllSecrets, storage: {...storage, gluster: {...storage.gluster, tls: true}}};
  return secret === 'gluster-ca' ? withTls : configWithAllSecrets;
}

export function withRunningUnits(snapshot = servingCluster(), stopped = '') {
  const units = ['mariadb', 'redis-server', 'slurmctld', 'keepalived', 'nginx'].map((name) =>
    unit(`${name}.service`, name === stopped ? 'inactive' : 'active'),
  );
  return withReadings(
    snapshot,
    'host',
    Object.fromEntries(hosts.map((host) => [host, seen(hostFacts(host, {units}))])),
  );
}

export function planRotation(secret: string, snapshot = withRunningUnits(), config = configToRotate(secret)) {
  return plannerOf('rotate').plan({config, snapshot, input: {secret}, overrides: ['RotationUnfinished']});
}
