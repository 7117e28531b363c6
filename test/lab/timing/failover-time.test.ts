// Measures the downtime of each service when the controller with all active roles loses power (drill D14).

import {afterAll, beforeAll, expect, it} from 'vitest';
import {type DrillReport, worstRto} from '../../../src/base/core/drill/report.ts';
import {drillsOn} from '../../long/support/drill-runs.ts';
import {gatherActiveRoles} from '../support/active-roles.ts';
import {type DeployedLab, deployedLab} from '../support/deployed-lab.ts';

let world: DeployedLab;
const {untilWell, run} = drillsOn(() => world.config);
const targetsMs = {keepalived: 1_000, mariadb: 3_000, redis: 4_000, glusterfs: 5_000, slurm: 15_000, web: 1_000};

beforeAll(async () => {
  world = await deployedLab();
});

afterAll(async () => {
  for (const {name, power} of await world.lab.status()) if (power !== 'on') await world.lab.poweron(name);
});

/** A service that never came back counts as infinitely slow. */
function downtimesOf(reports: readonly DrillReport[], name: string) {
  return reports
    .flatMap(({services}) => services.filter(({service}) => service === name).map(worstRto))
    .map((value) => value ?? Number.POSITIVE_INFINITY)
    .toSorted((a, b) => a - b);
}

it('the median of five failures meets each target, and no acknowledged Galera or Gluster write is lost', async () => {
  const reports: DrillReport[] = [];
  while (reports.length < 5) {
    // This also clears the record of VIP moves, after which a drill would be refused.
    await deployedLab();
    // The drill powers off the owner of the VIP.
    await gatherActiveRoles(world.config);
    await untilWell();
    const report = await run('D14');
    const figures = report.services.map(
      (each) =>
        `${each.service} ${worstRto(each)} ms (longest ${each.longestInterruptionMs} ms) ${JSON.stringify(each.loss)}`,
    );
    process.stdout.write(`D14: ${figures.join(', ')}; healthy after ${report.healMs} ms\n`);
    reports.push(report);
  }
  for (const {healMs, services} of reports) {
    expect(healMs).not.toBeNull();
    for (const {service, loss} of services)
      if (service === 'mariadb' || service === 'glusterfs') expect(loss?.lost).toBe(0);
  }
  for (const [service, targetMs] of Object.entries(targetsMs))
    expect.soft(downtimesOf(reports, service)[2], service).toBeLessThanOrEqual(targetMs);
});
