// The programs that the supervisor and the store run: nft, Slurm's clients and a few others.

import type {RunOptions, RunResult} from '../../../src/controller/supervisor/system/system.ts';
import type {Host} from './host.ts';
import {failure, type Process} from './process.ts';
import type {Slurmctld} from './slurmctld.ts';

type Output = Promise<string> | string;

/** Rejects as a client does if slurmctld does not listen, and waits while it is stopped. */
function query(host: Host, respond: (daemon: Slurmctld) => Output): Promise<string> {
  const {daemon} = host;
  if (!daemon?.isListening) throw failure('Unable to contact slurm controller');
  return new Promise((resolve) => daemon.process.deliver(() => resolve(respond(daemon))));
}

function scontrol(daemon: Slurmctld, [command, first]: readonly string[]): Output {
  if (command === 'ping') return `Slurmctld(primary) at ${daemon.host.name} is UP`;
  if (command === '--all') return 'PartitionName=normal State=UP';
  if (command === 'show') return `NEXT_JOB_ID             = ${daemon.nextJobId}`;
  if (command === 'requeue')
    return new Promise((_, reject) => {
      void daemon.withQueue(() => {
        daemon.requestSave();
        daemon.hook.send('requeue', () => reject(failure('Invalid job id specified')));
      });
    });
  return daemon.withQueue(() => {
    daemon.requestSave();
    for (const node of daemon.drained) if (first.split(/[=,]/).includes(node.name)) daemon.drained.delete(node);
    return '';
  });
}

function sinfo(daemon: Slurmctld, args: readonly string[]): string {
  if (args.includes('--states=drain'))
    return [...daemon.drained].map(({name}) => `slurm|${name}|Duplicate jobid`).join('\n');
  const nodes = args.includes('--dead') ? [...daemon.unresponsive] : daemon.host.world.nodes;
  return nodes.map((node) => `${node.address}|${daemon.drained.has(node) ? 'drain' : 'idle'}`).join('\n');
}

const programs: Record<string, (host: Host, args: readonly string[]) => Output | undefined> = {
  nft: (host, [commands]) => void host.gate.apply(commands),
  ss: (host, [option]) => (option === '-Hltn' && host.daemon?.isListening ? 'LISTEN 0 4096 *:6817' : ''),
  getent: () => 'slurm:x:64030:64030::/nonexistent:/usr/sbin/nologin',
  systemctl: (host) => (host.isShuttingDown ? 'stopping' : 'running'),
  sacctmgr: (host, args) => (args.includes('tres') ? 'cpu' : `lab|${host.address}`),
  scontrol: (host, args) => query(host, (daemon) => scontrol(daemon, args)),
  sinfo: (host, args) => query(host, (daemon) => sinfo(daemon, args)),
  squeue: (host) => query(host, (daemon) => daemon.withQueue(() => [...daemon.queue.keys()].join('\n'))),
  sdiag: (host) =>
    query(host, ({cancellations}) => (cancellations === 0 ? '' : `REQUEST_KILL_JOB ( 5032) count:${cancellations}`)),
  ...Object.fromEntries(['slurmctld', 'munge', 'chown', 'id', 'sync'].map((name) => [name, () => ''])),
};

/** The program takes effect some time after its start. `children` can be frozen without `parent`, and the reverse. */
export function runProgram(
  parent: Process,
  children: Process,
  program: string,
  args: readonly string[],
  {reject: shouldReject = true, timeout, cancelSignal}: RunOptions = {},
): Promise<RunResult> {
  const {host} = parent;
  return new Promise((resolve, reject) => {
    const finish = (stdout: string, error: Error | null): void =>
      parent.deliver(() => {
        cancelStart();
        cancelTimeout?.();
        cancelSignal?.removeEventListener('abort', abort);
        if (error !== null && shouldReject) reject(error);
        else resolve({stdout, stderr: error?.message ?? '', failed: error !== null});
      });
    const abort = (): void => finish('', failure(`${program} was killed`));
    const execute = async (): Promise<string> => {
      if (!Object.hasOwn(programs, program)) throw failure(`spawn ${program} ENOENT`, 'ENOENT');
      return (await programs[program](host, args)) ?? '';
    };
    const cancelStart = children.after(host.world.random.magnitude(2, host.faults.slow > 0 ? 6000 : 20), () =>
      execute().then(
        (stdout) => finish(stdout, null),
        (error) => finish('', error),
      ),
    );
    const cancelTimeout = timeout === undefined ? undefined : parent.after(timeout, abort);
    if (cancelSignal?.aborted) abort();
    else cancelSignal?.addEventListener('abort', abort);
  });
}
