// Running jobs survive if only the active controller loses its connection to the compute nodes.

import {beforeAll, expect, it, onTestFinished} from 'vitest';
import type {Lab} from '../../src/lab/handle.ts';
import {untilCalm} from '../lab/support/cli.ts';
import {deployedLab} from '../lab/support/deployed-lab.ts';
import {controllers, slurmOn} from '../lab/support/slurm-lease.ts';

let lab: Lab;
let slurm: ReturnType<typeof slurmOn>;
let expectLongJobRuns: () => Promise<void>;

beforeAll(async () => {
  ({lab} = await deployedLab());
  slurm = slurmOn(lab);
  expectLongJobRuns = await slurm.startLongJob('unreachable');
  return async () => {
    await slurm.on('node001', 'scancel --name=unreachable');
    await untilCalm(lab.config, 240_000);
  };
});

async function blockSlurmdFrom(hosts: readonly string[]) {
  const {machines} = await lab.state();
  const addresses = machines.filter(({name}) => hosts.includes(name)).map(({address}) => address);
  const rule = `ip saddr { ${addresses.join(', ')} } tcp dport 6818 drop`;
  await slurm.on('node001', `nft 'table inet test { chain input { type filter hook input priority 0; ${rule}; }; }'`);
  onTestFinished(async () => void (await slurm.on('node001', 'nft delete table inet test')));
}

const nodeResponds = '[ -z "$(sinfo --noheader --dead --format=%N)" ]';

it('slurmctld moves to the only controller that reaches the node, also after an operator has moved it back', async () => {
  const victim = await slurm.active();
  const successor = controllers.findLast((host) => host !== victim);
  await blockSlurmdFrom(controllers.filter((host) => host !== successor));
  // Slurm marks the node within two rounds of pings, which are 100 s apart.
  await slurm.active([successor], 270_000);
  expect(await slurm.on(victim, 'journalctl --unit slurmctld --since -2min')).toContain(`${successor} reaches 1 of 1`);
  await slurm.untilSucceeds(successor, nodeResponds);
  await expectLongJobRuns();

  await slurm.switchOver(victim);
  await slurm.active([successor]);
  await slurm.expectRuns((await slurm.submitHeld('unreachable', 1))[0]);
  await expectLongJobRuns();
});
