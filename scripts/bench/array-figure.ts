// The time in which Chromium opens a finished array of 10,000 tasks, against the sacct call that reads its tasks.

import {quote} from '../../src/base/core/quoting.ts';
import {readEndedJobs} from '../../src/base/core/slurm/accounting.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {statusOf} from '../../test/lab/support/cli.ts';
import {openSite, signInOn} from '../../test/lab/support/web-browser.ts';
import {administrator} from '../../test/lab/support/web-people.ts';
import {fakeRunner} from '../../test/support/slurm-runner.ts';
import {runOnHost} from '../run-on-host.ts';
import {quantile, row} from './table.ts';

const arrayId = 30_000_000;
const tasks = 10_000;
const rounds = 7;

/** Every 100th task has failed. */
function insertSql(cluster: string): string {
  return `INSERT INTO ${cluster}_job_table (job_db_inx, id_job, id_array_job, id_array_task, id_assoc, id_user, id_group,
      account, job_name, \`partition\`, cpus_req, nodes_alloc, nodelist, id_resv, id_wckey, het_job_id, het_job_offset,
      state_reason_prev, priority, state, exit_code, timelimit, time_submit, time_eligible, time_start, time_end, tres_alloc,
      tres_req, work_dir, submit_line)
    SELECT ${arrayId} + seq, ${arrayId} + seq % ${tasks}, ${arrayId}, seq, 1, 0, 0, 'root', 'sweep', 'normal', 1, 1, 'node001',
      0, 0, 0, 4294967294, 0, 1, IF(seq % 100, 3, 5), IF(seq % 100, 0, 512), 10, 1700000000, 1700000000, 1700000000 + seq,
      1700000060 + seq, '1=1,2=100,4=1', '1=1,2=100,4=1', '/root', 'sbatch --array=1-${tasks} sweep.sh'
    FROM seq_1_to_${tasks};`;
}

/** It is timed on the host, so that ssh does not count. */
async function sacctMs(lab: Lab, host: string): Promise<number> {
  let ms = Number.NaN;
  const timed = fakeRunner(async (program, args) => {
    const command = [program, ...args.map((word) => quote.shellQuoted(word))].join(' ');
    const script = `since=$(date +%s%N); SLURM_TIME_FORMAT=%s ${command} >/dev/null && echo $(($(date +%s%N) - since))`;
    const {exitCode, stdout, stderr} = await lab.ssh(host, script);
    ms = Number(stdout) / 1e6;
    return {exitCode, stderr};
  });
  await readEndedJobs(timed, {job: String(arrayId)});
  return ms;
}

/** Runs in the page: follows a link to the array, and resolves to the time until its grid has been drawn. */
const openArray = `new Promise((resolve) => {
  const since = performance.now();
  history.pushState(null, '', '/admin/jobs/${arrayId}');
  dispatchEvent(new PopStateEvent('popstate'));
  const check = () => document.querySelector('a[href$="/${arrayId}_1"]') === null
    ? requestAnimationFrame(check)
    : requestAnimationFrame(() => resolve(performance.now() - since));
  check();
})`;

export async function arrayFigure(lab: Lab): Promise<void> {
  const {address, owners} = (await statusOf(lab.config)).status.vip;
  const host = owners[0] ?? 'server1';
  const cluster = await runOnHost(lab, host, 'sacctmgr -nP show cluster format=cluster');
  const sql = (input: string) => runOnHost(lab, host, 'mariadb slurm_acct_db', {input});
  const {name, password} = await administrator(lab.config, address);
  const site = await openSite(address);
  try {
    await sql(insertSql(cluster));
    const {page} = await site.page();
    await signInOn(page, `${site.origin}/admin/jobs`, name, password);
    const [opened, queried]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round += 1) {
      opened.push(await page.evaluate<number>(openArray));
      await page.goBack();
      await page.getByRole('searchbox').first().waitFor();
      queried.push(await sacctMs(lab, host));
    }
    const what = 'array of 10,000 tasks: open / sacct';
    row({what, value: quantile(opened), unit: 'ms', baseline: quantile(queried), times: 2});
  } finally {
    await site.close();
    await sql(`DELETE FROM ${cluster}_job_table WHERE id_array_job = ${arrayId};`);
  }
}
