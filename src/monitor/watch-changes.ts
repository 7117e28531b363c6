// Follows each controller's address and unit events, and triggers the probes that an event affects.

import type {ClusterConfig} from '../config/schema.ts';
import type {ReadCommand} from '../core/argv.ts';
import type {Text} from '../core/message.ts';
import type {HostName} from '../core/service.ts';
import {
  addressChangesCommand,
  tasksOf,
  unitChangesCommand,
  type Wake,
  wakeOfAddress,
  wakeOfJournal,
} from '../probes/streams.ts';
import type {Transport} from '../transport/host.ts';

export type ChangeWatch = {
  /** Whether both streams of that controller are open. */
  isOpen(host: HostName): boolean;
  /** Whether a change of what that poll task asks for would be told. */
  covers(task: string): boolean;
  stop(): void;
};

export type ChangeWatchDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  /** Without keys: everything. */
  poke(keys: readonly string[] | undefined): void;
  /** Told whenever the streams of a controller begin or cease to be heard. */
  readonly reported: (host: HostName, open: boolean, why: Text | null) => void;
};

/** Of those who told of the change: behind the costly questions about everything else their answers would wait. */
const headStartMs = 600;

type Ear = {readonly open: Set<string>; heard: boolean};

/** Opens two streams a controller and keeps them open. A controller that cannot be followed is polled as before. */
export function watchChanges(deps: ChangeWatchDeps): ChangeWatch {
  const abort = new AbortController();
  const {config, transport} = deps;
  const hosts = config.nodes.controllers.map(({hostname}) => hostname);
  const ears = new Map<HostName, Ear>(hosts.map((host) => [host, {open: new Set(), heard: false}]));

  let rest: NodeJS.Timeout | undefined;
  const wake = (keys: readonly string[] | undefined): void => {
    deps.poke(keys ?? hosts.flatMap((host) => ['reach', 'keepalived', 'mariadb'].map((probe) => `${probe}@${host}`)));
    if (keys !== undefined || rest !== undefined) return;
    rest = setTimeout(() => {
      rest = undefined;
      deps.poke(undefined);
    }, headStartMs).unref();
  };
  const follow = (host: HostName, ear: Ear, command: ReadCommand, wakeOf: (line: string) => Wake): void => {
    const sink = {
      onLine: (line: string) => wake(tasksOf(wakeOf(line), host, hosts)),
      onState: (state: {readonly kind: 'open' | 'lost'; readonly error?: Error}): void => {
        if (state.kind === 'open') ear.open.add(command.name);
        else ear.open.delete(command.name);
        const allOpen = ear.open.size === readsOf.length;
        if (allOpen === ear.heard) return;
        ear.heard = allOpen;
        deps.reported(host, allOpen, state.error?.message ?? null);
        // What happened before the first line, or while nothing was heard, is found by asking.
        deps.poke(undefined);
      },
    };
    transport.connection(host).follow(command, sink, abort.signal);
  };

  const readsOf: readonly (readonly [ReadCommand, (line: string) => Wake])[] = [
    [addressChangesCommand, (line) => wakeOfAddress(line, config.network.vip)],
    [unitChangesCommand, wakeOfJournal],
  ];
  for (const [host, ear] of ears) for (const [command, wakeOf] of readsOf) follow(host, ear, command, wakeOf);

  const isOpen = (host: HostName): boolean => ears.get(host)?.heard === true;
  return {
    isOpen,
    covers(task) {
      const host = task.includes('@') ? task.slice(task.indexOf('@') + 1) : undefined;
      // A cluster-wide question is watched only where every controller is heard.
      return host === undefined ? hosts.every(isOpen) : isOpen(host);
    },
    stop: () => abort.abort(),
  };
}
