// The user checks of what no single login or job shows: the databases, the disks, the network and Slurm's daemons.

import {createReadStream, statSync} from 'node:fs';
import {text} from 'node:stream/consumers';
import {programText} from '../../assets.ts';
import {userChecksDirectory} from '../../base/core/user-checks.ts';
import {asUser, command, lastKnown} from './command.ts';
import {droppedPackets} from './dependencies.ts';
import {notHere, type Probe, type Settings, simpleProbe} from './probe.ts';
import {runsSlurmctld, textOf} from './this-host.ts';

export function daemonProbes(settings: Settings): readonly Probe[] {
  return [
    // Slurm needs up to 40 s to notice a node, so the check adds little to that.
    simpleProbe('nodes', 15_000, () => unresponsiveNodes(settings)),
    simpleProbe('completion', 60_000, () => stuckJob(settings)),
    simpleProbe('errors', 30_000, () => recentResourceError(settings)),
    simpleProbe('accounting', 60_000, () => accountingError(settings)),
    simpleProbe('database', 30_000, databaseError),
    simpleProbe('redis', 30_000, () => redisError(settings)),
    simpleProbe(
      'replica',
      60_000,
      async () => /master_link_status:down/.exec(await redis(settings, 'INFO replication'))?.[0],
    ),
    simpleProbe('network', 60_000, () => droppedPackets(settings)),
    simpleProbe('disks', 30_000, () => hungDisk(settings.dataDirectories, `${userChecksDirectory}/logs`)),
  ];
}

async function unresponsiveNodes({slurm}: Settings) {
  if (!runsSlurmctld()) return notHere;
  const {stdout, error} = await command([`${slurm.bin}sinfo`, '--noheader', '--all', '--dead', '--format=%N']);
  return error === undefined ? stdout.trim() || undefined : notHere;
}

/** Such a job keeps its resources. squeue reads the whole queue, so it runs only while a node is completing. */
async function stuckJob({slurm: {bin, maxCompletingSeconds: limit}}: Settings) {
  if (!runsSlurmctld()) return notHere;
  const nodes = await command([`${bin}sinfo`, '--noheader', '--all', '--states=completing', '--format=%N']);
  if (nodes.stdout.trim() === '') return undefined;
  const squeue = [`${bin}squeue`, '--noheader', '--all', '--states=CG', '--format=%e %i %N'];
  const {stdout} = await command(['env', 'SLURM_TIME_FORMAT=%s', ...squeue]);
  const rows = stdout.split('\n').map((line) => line.split(' '));
  const [, job, on] = rows.find(([end = '']) => /^\d+$/.test(end) && Number(end) < Date.now() / 1000 - limit) ?? [];
  return job && `job ${job} on ${on} has been completing for more than ${limit} s`;
}

/** The lines that Slurm's daemons have logged since that time. */
async function slurmLog({slurm}: Settings, names: readonly string[], since: number): Promise<readonly string[]> {
  const tails = names.map((name) => {
    const path = `${slurm.logs}/${name}.log`;
    const {size = 0, mtimeMs = 0} = statSync(path, {throwIfNoEntry: false}) ?? {};
    return mtimeMs < since - 1000 ? '' : text(createReadStream(path, {start: Math.max(0, size - 200_000)}));
  });
  return (await Promise.all(tails))
    .join('\n')
    .split('\n')
    .flatMap((line) => {
      const [, time = '', message = ''] = (line.includes('error') && /^\[([^\]]+)\] (.*)/.exec(line)) || [];
      return Date.parse(time) >= since ? message : [];
    });
}

/** These errors can hit some requests and spare those of the probe user. */
async function recentResourceError(settings: Settings): Promise<string | undefined> {
  const lines = await slurmLog(settings, ['slurmctld', 'slurmdbd'], Date.now() - 60_000);
  return lines.findLast((line) => /No space left on device|Too many open files|Read-only file system/.test(line));
}

/** sacct exits with 0 if the query fails in slurmdbd. Only the log on the host of slurmdbd shows that. */
async function accountingError(settings: Settings) {
  const startedAt = Date.now();
  const account = await lastKnown(settings.user);
  if (typeof account === 'string') return notHere;
  const sacct = [`${settings.slurm.bin}sacct`, '--noheader', '--allocations', '--starttime=now'];
  const {error} = await command(asUser(account, sacct));
  return error ?? (await slurmLog(settings, ['slurmdbd'], startedAt)).find((line) => /Problem getting jobs/.test(line));
}

/** The statement needs the locks of a write, but matches no row. Galera therefore replicates nothing. */
async function databaseError(): Promise<string | undefined> {
  const statements = `SET lock_wait_timeout = 5; BEGIN;
    DELETE FROM mysql.gtid_slave_pos WHERE domain_id < 0; ROLLBACK; SELECT @@read_only`;
  const {stdout, error} = await command(['mariadb', '--skip-ssl', '--connect-timeout=5', '-NBe', statements]);
  return error ?? (/^(0|OFF)$/.test(stdout.trim()) ? undefined : 'read_only is ON');
}

async function redis({redis: {conf, port}}: Settings, request: string): Promise<string> {
  const password = [...textOf(conf).matchAll(/^requirepass (.*)/gm)].at(-1)?.[1];
  const {output, error} = await command(['redis-cli', '-p', String(port)], {input: `AUTH ${password}\n${request}\n`});
  return error ?? output;
}

/** With XX, the command is checked like any write, but creates no key. A replica responds with READONLY or MOVED. */
async function redisError(settings: Settings): Promise<string | undefined> {
  const reply = (await redis(settings, 'SET hpcha:user-check 1 XX')).replace(/^OK/, '').trim();
  return /^($|READONLY|MOVED)/.test(reply) ? undefined : reply;
}

/** Only a hang counts, because a file system that is missing, full or read-only has findings of its own. */
export async function hungDisk(directories: readonly string[], locks: string, silenceMs = 10_000) {
  const perl = ['perl', '-e', programText('health/synced-write.pl'), locks, ...directories];
  const {stdout, error, hasTimedOut} = await command(perl, {silenceMs});
  return hasTimedOut ? `${error} ${stdout.trim().split('\n').at(-1)}` : undefined;
}
