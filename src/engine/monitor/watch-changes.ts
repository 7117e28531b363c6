// Follows each controller's address and unit events, and triggers the probes that an event affects.

import type {Text} from '../../base/core/message.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';
import {taskKeysToWake, type Wake, wakeOfAddress, wakeOfJournal} from '../../probes/change-events.ts';
import {addressChangesCommand, unitChangesCommand} from '../../probes/streams.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {Transport} from '../transport/host.ts';

export type ChangeWatch = {
  /** Whether both streams of that controller are open. */
  isOpen(host: HostName): boolean;
  /** Whether the streams would report a change in what that poll task reads. */
  covers(task: string): boolean;
  stop(): void;
};

export type ChangeWatchDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  /** Triggers these poll tasks, or all of them if `keys` is undefined. */
  poke(keys: readonly string[] | undefined): void;
  /** Called when the streams of a controller open or close. */
  readonly reported: (host: HostName, open: boolean, why: Text | null) => void;
};

/** The cheap probes that detect a failover get this head start, so that they do not wait behind the expensive ones. */
const headStartMs = 600;

type HostStreams = {readonly open: Set<string>; allOpen: boolean};

/** Opens two streams per controller and keeps them open. A controller without streams is polled at the normal rate. */
export function watchChanges(deps: ChangeWatchDeps): ChangeWatch {
  const abort = new AbortController();
  const {config, transport} = deps;
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const streamsByHost = new Map<HostName, HostStreams>(hosts.map((host) => [host, {open: new Set(), allOpen: false}]));

  let pokeAllTimer: NodeJS.Timeout | undefined;
  const wake = (keys: readonly string[] | undefined): void => {
    deps.poke(keys ?? hosts.flatMap((host) => ['reach', 'keepalived', 'mariadb'].map((probe) => `${probe}@${host}`)));
    if (keys !== undefined || pokeAllTimer !== undefined) return;
    pokeAllTimer = setTimeout(() => {
      pokeAllTimer = undefined;
      deps.poke(undefined);
    }, headStartMs).unref();
  };
  const follow = (host: HostName, streams: HostStreams, command: ReadCommand, wakeOf: (line: string) => Wake): void => {
    const sink = {
      onLine: (line: string) => wake(taskKeysToWake(wakeOf(line), host, hosts)),
      onState: (state: {readonly kind: 'open' | 'lost'; readonly error?: Error}): void => {
        if (state.kind === 'open') streams.open.add(command.name);
        else streams.open.delete(command.name);
        const allOpen = streams.open.size === streamKinds.length;
        if (allOpen === streams.allOpen) return;
        streams.allOpen = allOpen;
        deps.reported(host, allOpen, state.error?.message ?? null);
        // Only a poll can find changes from before the stream opened, or from while it was closed.
        deps.poke(undefined);
      },
    };
    transport.connection(host).follow(command, sink, abort.signal);
  };

  const streamKinds: readonly (readonly [ReadCommand, (line: string) => Wake])[] = [
    [addressChangesCommand, (line) => wakeOfAddress(line, config.network.vip)],
    [unitChangesCommand, wakeOfJournal],
  ];
  for (const [host, streams] of streamsByHost)
    for (const [command, wakeOf] of streamKinds) follow(host, streams, command, wakeOf);

  const isOpen = (host: HostName): boolean => streamsByHost.get(host)?.allOpen === true;
  return {
    isOpen,
    covers(task) {
      const host = task.includes('@') ? task.slice(task.indexOf('@') + 1) : undefined;
      // A cluster-wide probe is covered only if the streams of every controller are open.
      return host === undefined ? hosts.every(isOpen) : isOpen(host);
    },
    stop: () => abort.abort(),
  };
}
