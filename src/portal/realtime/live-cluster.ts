// This controller's view of the cluster. It combines local probe readings with those of its peers and assesses them as
// the console does.

import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {essentialServices, type HostName} from '../../base/core/service.ts';
import {clusterProbes, type PerClusterProbe, readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {IncidentTracker} from '../../engine/incidents/tracker.ts';
import {judge} from '../../engine/monitor/judge.ts';
import {hostPollTasks, initialSnapshot} from '../../engine/monitor/poll-tasks.ts';
import {type Poller, type PollTask, startPoller} from '../../engine/monitor/poller.ts';
import {watchChanges} from '../../engine/monitor/watch-changes.ts';
import type {HostConnection} from '../../engine/transport/host.ts';
import {perClusterProbes, probeDefinitions, runsOnController} from '../../probes/services.ts';
import type {Alerting} from '../alerts/open-notifier.ts';
import {ageOut, foldUnresponsive, foldUpdate} from './fold-updates.ts';
import type {PeerClient} from './peer-client.ts';
import {OfferedReadings, type PeerUpdate} from './peer-updates.ts';
import {sharedTask} from './shared-task.ts';

export type LiveClusterDeps = {
  readonly config: ClusterConfig;
  readonly own: ControllerConfig;
  readonly connection: Pick<HostConnection, 'reader' | 'follow'>;
  /** The other controllers that run web services. */
  readonly peers: readonly PeerClient[];
  readonly notifier?: Alerting;
  readonly boot: string;
  readonly now: () => number;
  readonly listener: (judgement: Judgement, snapshot: Snapshot) => void;
  /** Called on a bug. Polling continues. */
  readonly failed: (thrown: unknown) => void;
};

export type LiveCluster = {
  offer(boot: string, after: number): PeerUpdate;
  stop(): void;
};

const peerMs = 1_000;

/** Starts polling immediately and continues until `stop` is called. */
export function startLiveCluster(deps: LiveClusterDeps): LiveCluster {
  const {config, own, now} = deps;
  const offered = new OfferedReadings(own.hostname, deps.boot);
  const ours = new Set<PerClusterProbe>();
  let changes = 0;
  const transport = {connection: () => asConnection(deps)};
  const shared = (Object.keys(perClusterProbes) as PerClusterProbe[]).map((id) =>
    sharedTask(id, {
      config,
      node: own.hostname,
      reader: deps.connection.reader,
      now,
      startedAt: now(),
      elected: (probe, isOurs) => void (isOurs ? ours.add(probe) : ours.delete(probe)),
    }),
  );
  const poke = (keys: readonly string[] | undefined): void => poller.poke(keys);
  // The probes of the host and of the web services are the most expensive, and they do not observe other controllers.
  const affectedByPeers = [
    ...essentialServices.map((id) => `${id}@${own.hostname}`),
    ...clusterProbes,
    ...deps.peers.map(({peer}) => `peer@${peer.hostname}`),
  ];
  const tracker = new IncidentTracker(config);
  const poller: Poller = startPoller({
    tasks: [
      ...hostPollTasks([own], {config, transport, now}),
      ...shared,
      ...deps.peers.map((peer) => peerTask(peer, deps, () => poke(affectedByPeers))),
      ...withoutWeb(deps).map((host) => unresponsiveTask(host, deps)),
    ],
    initial: initialSnapshot({config, now}),
    judge: (snapshot, history) => judge({snapshot: ageOut(snapshot, now()), config, history}),
    now,
    listener: (judgement, snapshot) => {
      offered.take(snapshot, ours);
      const aged = ageOut(snapshot, now());
      const followed = tracker.follow(judgement, aged);
      deps.listener(followed, aged);
      deps.notifier?.follow(
        followed,
        observersOf(config)
          .map(({hostname}) => hostname)
          .filter((host) => host === own.hostname || readingOf(aged, 'reach', host).kind === 'seen'),
      );
    },
    isWatched: (key) => watch.covers(key),
    heartbeatLateMs: heartbeatLateMs(deps),
    failed: deps.failed,
  });
  const watch = watchChanges({
    config: {...config, nodes: {...config.nodes, controllers: [own]}},
    transport,
    poke: (keys) => {
      changes += 1;
      poke(keys);
    },
    reported: () => undefined,
  });
  return {
    offer: (boot, after) => ({
      ...offered.since(boot, after, now(), changes),
      ...deps.notifier?.offer(),
    }),
    stop: () => {
      watch.stop();
      poller.stop();
      for (const peer of deps.peers) peer.close();
    },
  };
}

/** Staggers the controllers' polls. They often share disks or a hypervisor, and would slow each other down. */
function heartbeatLateMs({config, own}: LiveClusterDeps): number {
  const names = config.nodes.controllers.map(({hostname}) => hostname);
  const shortest = Math.min(...Object.values(probeDefinitions).flatMap(({watchedMs}) => watchedMs ?? []));
  return Math.round((names.indexOf(own.hostname) / names.length) * shortest);
}

/** Fetches all of a peer's new readings. `onChange` is called if the peer reports a change. */
function peerTask(peer: PeerClient, {config, now, notifier}: LiveClusterDeps, onChange: () => void): PollTask {
  const {hostname} = peer.peer;
  const controller = config.nodes.controllers.find((each) => each.hostname === hostname);
  let changes: number | undefined;
  return {
    key: `peer@${hostname}`,
    intervalMs: peerMs,
    isPing: true,
    async read(_snapshot, signal) {
      try {
        const response = await peer.ask(signal);
        if (changes !== undefined && response.offer.changes !== changes) onChange();
        notifier?.hear(hostname, response.offer);
        changes = response.offer.changes;
        return {answered: true, fold: (latest) => foldUpdate(latest, hostname, response)};
      } catch (thrown) {
        const error = toHpchaError(thrown, hostname);
        const requested = (id: Parameters<typeof runsOnController>[0]): boolean =>
          controller !== undefined && runsOnController(id, controller, config);
        return {answered: false, fold: (latest) => foldUnresponsive(latest, hostname, error, now(), requested)};
      }
    },
  };
}

/**
 * A controller without web services provides no readings. They are marked lost, and it is assessed from its peers'
 * data.
 */
function unresponsiveTask(controller: ControllerConfig, {config, now}: LiveClusterDeps): PollTask {
  const what = 'it runs no web services, so it provides no readings';
  const error = new HpchaError({code: 'unreachable', where: controller.hostname, what});
  return {
    key: `peer@${controller.hostname}`,
    intervalMs: 10_000,
    read: async () => ({
      answered: false,
      fold: (latest) =>
        foldUnresponsive(latest, controller.hostname, error, now(), (id) => runsOnController(id, controller, config)),
    }),
  };
}

function withoutWeb({config, own, peers}: LiveClusterDeps): readonly ControllerConfig[] {
  const known = new Set<HostName>([own.hostname, ...peers.map(({peer}) => peer.hostname)]);
  return config.nodes.controllers.filter(({hostname}) => !known.has(hostname));
}

/** Wraps the read-only connection. This process has no way to change a host. */
function asConnection({connection, own}: LiveClusterDeps): HostConnection {
  const nothing = (): never => {
    throw new HpchaError({code: 'bug', where: own.hostname, what: 'a web service cannot change anything'});
  };
  const {reader, follow} = connection;
  const {hostname: host, ip_address: address} = own;
  return {
    host,
    reader,
    follow,
    readLarge: nothing,
    inspector: {
      host,
      readFile: nothing,
      readFiles: nothing,
      inspect: nothing,
      query: nothing,
      redis: nothing,
      powerState: nothing,
      bmcIdentity: nothing,
    },
    writer: {
      host,
      address,
      run: nothing,
      writeFile: nothing,
      writeFiles: nothing,
      sql: nothing,
      redis: nothing,
      setPower: nothing,
    },
    close: async () => undefined,
  };
}
