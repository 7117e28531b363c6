// Runs drills through the command line, and waits for the cluster between them.

import type {DrillReport} from '../../../src/base/core/drill/report.ts';
import {cli, statusOf} from '../../lab/support/cli.ts';
import {untilHolds} from '../../lab/support/drills.ts';

/** `config` is a function, because the lab exists only after `beforeAll`. */
export function drillsOn(config: () => string) {
  /** Ignores VipFlapping, because drills move the VIP more often than a healthy cluster does. */
  async function isWell() {
    const {status} = await statusOf(config());
    const problems = status.findings.filter(({level, code}) => level !== 'info' && code !== 'VipFlapping');
    return status.verdict !== 'unknown' && problems.length === 0;
  }

  async function confirmOf(id: string): Promise<readonly string[]> {
    const plan = await cli(['drill', 'run', id, '--dry-run', '--json', '--config', config()]);
    return ['--yes', '--confirm', JSON.parse(plan.stdout).target, '--reason', 'long test', '--config', config()];
  }

  async function run(id: string): Promise<DrillReport> {
    const {stdout, stderr} = await cli(['drill', 'run', id, '--json', ...(await confirmOf(id))], {timeoutMs: 900_000});
    const {report} = JSON.parse(stdout);
    if (report === null) throw new Error(`${id} left no report\n${stdout}\n${stderr}`);
    return report;
  }

  return {untilWell: () => untilHolds('the cluster to be ok', isWell, 300_000), confirmOf, run};
}
