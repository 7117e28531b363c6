// The slurmctld process, and the commands that the supervisor sends to it.

import {parseRecords} from '../../../base/core/slurm/rows.ts';
import {settingIn} from '../../../base/core/slurm/settings.ts';
import type {SupervisorSettings} from '../../../base/core/slurm-lease.ts';
import {HookChannel} from '../hook/hook-channel.ts';
import {hookEnvironment} from '../hook/hook-environment.ts';
import type {SlurmAccount} from '../slurm-account.ts';
import type {DaemonExit, System} from '../system/system.ts';
import {daemonConfPath} from './daemon-conf.ts';
import {watchDuplicateLaunches} from './slurmd-errors.ts';

export type Slurmctld = {
  /** Aborts when the process has exited. */
  readonly exited: AbortSignal;
  /** Without the hook, the channel stays silent. */
  readonly hook: HookChannel;
  /** How it exited, with its last fatal message. */
  exitReason(): string;
  signal(name: NodeJS.Signals): void;
  /** Resolves to whether it saved its state and exited in order. It is killed after `patienceMs`. */
  stop(patienceMs: number): Promise<boolean>;
  /** Slurm's clients wait a whole second after a refused connection, so the start is followed with this. */
  isListening(): Promise<boolean>;
  /** The job ID that it will issue next. Rejects where it does not respond. */
  nextJobId(): Promise<number>;
  knownJobIds(): Promise<ReadonlySet<number>>;
  /** Rejects where it does not respond, but not if slurm.conf is invalid. */
  ping(): Promise<void>;
  /** The output of sdiag. */
  statistics(): Promise<string>;
  /** Makes it save the queue within 5 s. Resolves to false where no request was sent, because slurm.conf is invalid. */
  requestSave(): Promise<boolean>;
  /** One line `USER|HOSTLIST|REASON` for each group of drained nodes. USER is who set the reason. */
  drainedNodes(): Promise<string>;
  /** Whether the node has reported a duplicate job ID to this process, and no other error that drains it. */
  reportedOnlyDuplicates(node: string): boolean;
  /** One line `ADDRESS STATE` for each node and partition. */
  nodeStates(which: 'all' | 'unresponsive'): Promise<string>;
  /** One line `NAME|STATE` for each partition. */
  partitionStates(): Promise<string>;
  /** Unlike RESUME, this leaves a node that is also down as it is. */
  undrain(hostlist: string): Promise<void>;
};

/** Job IDs wrap before they reach MaxJobId, and this is the largest MaxJobId that Slurm accepts. */
const neverIssuedJobId = '67108863';

/** scontrol has sent nothing. With such a file no successor could start, so this slurmctld must keep running. */
function isInvalidConfiguration(thrown: unknown): boolean {
  return String(thrown).includes('Unable to process configuration file');
}

/** Whether slurmdbd responds promptly and can read its database. */
export async function isAccountingUsable(system: System, {bin, slurmConf}: SupervisorSettings): Promise<boolean> {
  const options = {env: {SLURM_CONF: slurmConf}, reject: false, timeout: 1000, killSignal: 'SIGKILL'} as const;
  const {stdout} = await system.run(`${bin}sacctmgr`, ['--noheader', 'list', 'tres', 'format=type'], options);
  return stdout.includes('cpu');
}

/** Options from /etc/default/slurmctld are left out on purpose: `-c` and `-i` discard the state. */
export function startSlurmctld(
  system: System,
  settings: SupervisorSettings,
  account: SlurmAccount,
  {keepsRuntimeChanges, hasHook}: {readonly keepsRuntimeChanges: boolean; readonly hasHook: boolean},
): Slurmctld {
  const conf = daemonConfPath(settings);
  const exit = new AbortController();
  let lastFatal = '';
  let ending: DaemonExit | undefined;
  const duplicates = watchDuplicateLaunches();
  const hook = new HookChannel(system, (command) => child.sendChannelLine(command));
  const child = system.startDaemon(settings.slurmctld, ['-D', '-f', conf, ...(keepsRuntimeChanges ? ['-R'] : [])], {
    cwd: settings.logDirectory,
    env: {SLURM_CONF: conf, ...(hasHook && hookEnvironment)},
    onChannelLine: (line) => hook.readReport(line),
    onLogLine(line) {
      duplicates.readLogLine(line);
      if (line.includes('fatal: ')) lastFatal = line.slice(line.indexOf('fatal: ')).slice(0, 300);
    },
  });
  const exited = child.exit.then((result) => {
    ending = result;
    lastFatal = result.error ?? lastFatal;
    exit.abort();
  });

  async function query(program: string, ...args: readonly string[]): Promise<string> {
    const options = {gid: account.gid, env: {SLURM_CONF: conf}, timeout: 20_000, cancelSignal: exit.signal};
    return (await system.run(`${settings.bin}${program}`, args, options)).stdout;
  }

  return {
    exited: exit.signal,
    hook,
    exitReason: () => `slurmctld exited (${ending?.signal ?? `code ${ending?.code}`}) ${lastFatal}`.trimEnd(),
    signal: (name) => child.kill(name),
    async stop(patienceMs) {
      const wasRunning = !exit.signal.aborted;
      child.kill('SIGCONT');
      child.kill('SIGTERM');
      const cancelKill = system.after(patienceMs, () => child.kill('SIGKILL'));
      await exited;
      cancelKill();
      return wasRunning && ending?.code === 0;
    },
    isListening: async () => (await system.run('ss', ['-Hltn', 'sport = :6817'])).stdout !== '',
    async nextJobId() {
      const id = settingIn(await query('scontrol', 'show', 'config'), 'NEXT_JOB_ID');
      if (id === undefined) throw new Error('scontrol show config printed no NEXT_JOB_ID');
      return Number(id);
    },
    async knownJobIds() {
      const listed = await query('squeue', '--noheader', '--all', '--states=all', '--format=%A %F');
      return new Set(listed.split(/\s+/).map(Number));
    },
    async ping() {
      const output = await query('scontrol', 'ping').catch((thrown: unknown) => {
        if (isInvalidConfiguration(thrown)) return null;
        throw thrown;
      });
      if (output !== null && !/ is UP/.test(output)) throw new Error(output);
    },
    statistics: () => query('sdiag'),
    // Slurm has no command for this, but it schedules a save after every requeue request, even a failed one
    // (proc_req.c, _slurm_rpc_requeue).
    requestSave: () =>
      query('scontrol', 'requeue', neverIssuedJobId).then(
        () => true,
        (thrown: unknown) => {
          if (isInvalidConfiguration(thrown)) return false;
          if (String(thrown).includes('Invalid job id')) return true;
          throw thrown;
        },
      ),
    drainedNodes: () => query('sinfo', '--noheader', '--all', '--states=drain', '--format=%u|%N|%E'),
    reportedOnlyDuplicates: duplicates.reportedOnlyDuplicates,
    nodeStates: (which) =>
      query('sinfo', '--noheader', '--all', '--Node', '--format=%o|%t', ...(which === 'all' ? [] : ['--dead'])),
    async partitionStates() {
      const output = await query('scontrol', '--all', '--oneliner', 'show', 'partition');
      return parseRecords(output, ['PartitionName', 'State'])
        .map(({PartitionName, State}) => `${PartitionName}|${State}`)
        .join('\n');
    },
    async undrain(hostlist) {
      await query('scontrol', 'update', `NodeName=${hostlist}`, 'State=UNDRAIN');
    },
  };
}
