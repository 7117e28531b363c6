// A cluster that was built by the replaced shell scripts, as recorded on `lab up --like legacy`.

import {readFileSync} from 'node:fs';
import {HpchaError} from '../../../src/base/core/error.ts';
import {resolveConfig} from '../../../src/engine/config/resolve.ts';
import {clusterSchema} from '../../../src/engine/config/schema.ts';
import {describeCluster} from '../../../src/terminal/discover/describe.ts';
import {explore} from '../../../src/terminal/discover/explore.ts';

const recorded = readFileSync(new URL('../../fixtures/legacy-cluster.json', import.meta.url), 'utf8');

/** Runs discovery on the recording. `off` names a controller that does not respond. */
export async function discoverLegacyCluster(off?: string) {
  const {snapshot, machines} = JSON.parse(recorded, (key, value) =>
    key === 'seqno' ? BigInt(value) : key === 'mounts' ? new Map(value) : value,
  );
  for (const machine of machines) machine.inventory = snapshot.hosts.inventory[machine.hostname].value;
  const members = await explore(machines[0], async ({name, address}) => {
    if (name === off) throw new HpchaError({code: 'timeout', where: name, what: 'silent'});
    return machines[Number(address.at(-1)) - 1];
  });
  const file = JSON.parse(
    JSON.stringify(
      describeCluster({
        members,
        ssh: {},
        vip: '10.77.1.100/24',
        volume: 'data_volume',
        nodeAddresses: new Map([['node001', '10.77.1.201']]),
        passwords: {DB_ROOT_PASSWORD: 'a', DB_SLURM_PASSWORD: 'b', REDIS_PASSWORD: 'c', SESSION_SECRET: 'd'},
      }),
    ),
  );
  return {snapshot, file, first: machines[0].inventory, database: snapshot.hosts.mariadb.server1.value};
}

export type Change = (cluster: Awaited<ReturnType<typeof discoverLegacyCluster>>) => unknown;

/** The planning context for that cluster, after `change` has modified its readings or configuration. */
export async function legacyContext(change?: Change, overrides: string[] = []) {
  const cluster = await discoverLegacyCluster();
  change?.(cluster);
  return {
    snapshot: cluster.snapshot,
    config: resolveConfig(clusterSchema.parse(cluster.file), {}),
    input: {from: 0, to: 7},
    overrides,
  };
}
