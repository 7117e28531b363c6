// The API that tests, drills and commands use to control a lab: power, links, ssh and saves.

import {finishReboot, powerOn} from './boot.ts';
import {hostOf, isOn, type LabContext, labContext, pathsOfHost} from './context.ts';
import {withLock} from './file-lock.ts';
import {portState, setPort} from './network.ts';
import {type LabPaths, labRoot} from './paths.ts';
import {powerOffAll} from './power-off.ts';
import type {Progress} from './progress.ts';
import {attempt, type Outcome} from './run-program.ts';
import {restoreLab, saveLab} from './saves.ts';
import {sshBanner} from './ssh-banner.ts';
import type {LabState} from './state.ts';

export type HostStatus = {
  readonly name: string;
  readonly role: string;
  readonly address: string;
  readonly power: 'on' | 'off' | 'lost';
  readonly link: 'up' | 'cut' | 'none';
  readonly ssh: boolean;
  readonly leader?: number;
};

export type Lab = {
  readonly name: string;
  readonly paths: LabPaths;
  /** Path of the lab's my_multihead_cluster.yaml. */
  readonly config: string;
  readonly state: () => Promise<LabState>;
  readonly status: () => Promise<readonly HostStatus[]>;
  /** Simulates a power failure, which loses unsynced data. `onCut` is called when the hosts have left the network. */
  readonly poweroff: (hosts: string | readonly string[], onCut?: () => void) => Promise<void>;
  readonly poweron: (hostName: string) => Promise<void>;
  readonly finishReboot: (hostName: string) => Promise<void>;
  readonly cut: (hostName: string) => Promise<void>;
  readonly mend: (hostName: string) => Promise<void>;
  readonly save: (tag: string, orderly?: boolean) => Promise<void>;
  readonly restore: (tag: string) => Promise<void>;
  /** Runs a command over ssh, as root by default. A non-zero exit code does not reject. */
  readonly ssh: (
    hostName: string,
    command: string,
    options?: {readonly timeoutMs?: number; readonly input?: string; readonly user?: string},
  ) => Promise<Outcome>;
};

export type OpenOptions = {
  readonly progress?: Progress;
  readonly signal?: AbortSignal;
  readonly env?: Readonly<Record<string, string | undefined>>;
};

/** The default of OpenSSH 9 needs ten times the CPU time, and this traffic never leaves the local machine. */
const cheapExchange = 'KexAlgorithms=curve25519-sha256';

/** Throws `usage` if there is no lab of that name. */
export async function openLab(name: string, options: OpenOptions = {}): Promise<Lab> {
  const root = labRoot(options.env ?? process.env);
  const {paths} = await labContext(root, name);
  const progress = options.progress ?? ((): void => undefined);
  /** Every change rereads the state under the lab's lock, because another process may have modified it. */
  const locked = <T>(work: (context: LabContext) => Promise<T>): Promise<T> =>
    withLock(paths.lock, async () => work(await labContext(root, name, options.signal)));
  return {
    name,
    paths,
    config: paths.config,
    state: async () => (await labContext(root, name)).store.get(),
    status: async () => labStatus(await labContext(root, name)),
    poweroff: (hosts, onCut) => locked((context) => powerOffAll(context, [hosts].flat(), onCut)),
    poweron: (hostName) => locked((context) => powerOn(context, hostName)),
    finishReboot: (hostName) => locked((context) => finishReboot(context, hostName)),
    cut: (hostName) => locked((context) => setLink(context, hostName, 'cut')),
    mend: (hostName) => locked((context) => setLink(context, hostName, 'up')),
    save: (tag, orderly = false) => locked((context) => saveLab(context, tag, orderly, progress)),
    restore: (tag) => locked((context) => restoreLab(context, tag, progress)),
    ssh: async (hostName, command, ssh = {}) => {
      const {address} = hostOf(await labContext(root, name), hostName);
      const [, ...args] = sshArgv(paths, ssh.user ?? 'root', address);
      return attempt(['ssh', '-o', cheapExchange, ...args, command], {
        timeoutMs: ssh.timeoutMs ?? 60_000,
        ...(ssh.input === undefined ? {} : {input: ssh.input}),
        signal: options.signal,
      });
    },
  };
}

/** Uses the lab's key and known_hosts, and ignores the user's ssh configuration and agent. */
export function sshArgv(paths: LabPaths, user: string, address: string): readonly string[] {
  return [
    ...['ssh', '-F', '/dev/null', '-i', paths.key, '-o', 'IdentitiesOnly=yes', '-o', 'IdentityAgent=none'],
    ...[
      '-o',
      `UserKnownHostsFile=${paths.knownHosts}`,
      '-o',
      'GlobalKnownHostsFile=/dev/null',
      '-o',
      'StrictHostKeyChecking=yes',
    ],
    ...['-o', 'ConnectTimeout=8', '-o', 'LogLevel=ERROR', '-l', user, address, '--'],
  ];
}

export async function setLink(context: LabContext, hostName: string, link: 'up' | 'cut'): Promise<void> {
  const host = hostOf(context, hostName);
  await context.store.changeHost(hostName, (old) => ({...old, link}));
  if (await isOn(host))
    await setPort(context.store.get().index, pathsOfHost(context, host), link === 'up' ? 'up' : 'down');
}

/** Queries the kernel and sshd for each host. The power state `lost` means that it should be running but is not. */
export async function labStatus(context: LabContext): Promise<readonly HostStatus[]> {
  const {machines, index} = context.store.get();
  return Promise.all(
    machines.map(async (host) => {
      const on = await isOn(host);
      const port = await portState(index, pathsOfHost(context, host));
      return {
        name: host.name,
        role: host.role,
        address: host.address,
        power: on ? 'on' : host.power === 'on' ? 'lost' : 'off',
        link: port === undefined ? 'none' : port === 'up' ? 'up' : 'cut',
        ssh: on && port === 'up' && (await sshBanner(host.address, 3000)),
        ...(on && host.leader !== undefined ? {leader: host.leader.pid} : {}),
      };
    }),
  );
}
