// SQL that fills Slurm's accounting with finished jobs of the existing users, for the report's test and its benchmark.

type Rows = {readonly cluster: string; readonly jobs: number; readonly from: number; readonly seconds: number};

/**
 * The jobs start evenly between `from` and `seconds` later, and run for up to nine hours, so some cross a midnight.
 * Every 50th row is the second run of a requeued job. Each has a batch step. It needs MariaDB's sequence engine.
 */
export function loadAccountingSql({cluster, jobs, from, seconds}: Rows): string {
  const firstIndex = 10_000_000;
  const batches = Array.from({length: Math.ceil(jobs / 20_000)}, (_, batch) => {
    const [first, last] = [batch * 20_000 + 1, Math.min(jobs, (batch + 1) * 20_000)];
    return `
      INSERT INTO ${cluster}_job_table (job_db_inx, id_job, id_assoc, id_user, id_group, account, job_name, \`partition\`,
        cpus_req, nodes_alloc, nodelist, id_resv, id_wckey, het_job_id, het_job_offset, state_reason_prev, priority, state,
        timelimit, time_submit, time_eligible, time_start, time_end, tres_alloc, tres_req)
      SELECT ${firstIndex} + seq, ${firstIndex} + seq - (seq % 50 = 0), id_assoc, FIELD(user, 'daemon', 'bin', 'sys'), 1, acct,
        'loaded', 'normal', cpus, 1, 'node001', 0, 0, 0, 4294967294, 0, 1, 3,
        600, began - seq % 900, began - seq % 900, began, began + 1 + seq * 7919 % 32400, CONCAT('1=', cpus, ',2=100,4=1'), '1=1'
      FROM (SELECT seq, 1 + seq % 7 AS cpus, ${from} + seq * ${seconds} DIV ${jobs} AS began FROM seq_${first}_to_${last}) AS jobs
      JOIN owners ON place = seq % (SELECT COUNT(*) FROM ${cluster}_assoc_table WHERE user IN ('daemon', 'bin', 'sys'));
      INSERT INTO ${cluster}_step_table (job_db_inx, id_step, nodelist, nodes_alloc, state, step_name, task_cnt, time_start,
        time_end, user_sec, tres_alloc)
      SELECT job_db_inx, -5, nodelist, 1, 3, 'batch', 1, time_start, time_end, (time_end - time_start) * cpus_req * 3 DIV 4, tres_alloc
      FROM ${cluster}_job_table WHERE job_db_inx BETWEEN ${firstIndex + first} AND ${firstIndex + last};`;
  });
  return `
    INSERT INTO ${cluster}_event_table (time_start, time_end, node_name, cluster_nodes, reason, tres)
      VALUES (${from - 86_400}, ${from + seconds + 864_000}, '', 'node001', 'Cluster Registered TRES', '1=1000000,2=1000000000,4=100000');
    CREATE TEMPORARY TABLE owners SELECT ROW_NUMBER() OVER (ORDER BY id_assoc) - 1 AS place, id_assoc, user, acct
      FROM ${cluster}_assoc_table WHERE user IN ('daemon', 'bin', 'sys');
    ${batches.join('')}`;
}
