// An old etcd revokes a lease that is being renewed, after its leader's disk has stalled. A request does the same here.

import {expect, it} from 'vitest';
import {leasePaths, leasePorts} from '../../../src/base/core/slurm-lease.ts';
import {holderKey} from '../../../src/controller/supervisor/lease/records.ts';
import {deployedLab} from '../support/deployed-lab.ts';
import {untilHolds} from '../support/drills.ts';
import {slurmOn} from '../support/slurm-lease.ts';

it('slurmctld keeps running on its controller when etcd revokes the lease early', async () => {
  const {lab} = await deployedLab();
  const slurm = slurmOn(lab);
  const active = await slurm.active();
  const {address} = JSON.parse(await slurm.on(active, `cat ${leasePaths.settings}`)).voters[0];
  const curl = `cd ${leasePaths.settingsDirectory} && curl -sS --cacert ca.crt --cert host.crt --key host.key`;
  const etcd = async (call: string, body: object) =>
    JSON.parse(
      await slurm.on(
        active,
        `${curl} -d '${JSON.stringify(body)}' https://${address}:${leasePorts.etcdClient}/v3/${call}`,
      ),
    );
  const readHolder = async () => (await etcd('kv/range', {key: btoa(holderKey)})).kvs?.[0];

  const before = await readHolder();
  await etcd('kv/lease/revoke', {ID: before.lease});
  await untilHolds('a holder of the lease', async () => (await readHolder()) !== undefined, 10_000);
  const [id] = await slurm.submitHeld('dropped-lease', 1);
  await slurm.untilSaved(id);
  await slurm.on('node001', `scancel ${id}`);

  const after = await readHolder();
  expect(after.lease).not.toBe(before.lease);
  expect(atob(after.value)).toBe(atob(before.value));
});
