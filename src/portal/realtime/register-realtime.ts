// The realtime service. It probes its own controller, exchanges readings with its peers and pushes changes to clients.

import {randomUUID} from 'node:crypto';
import {realtimeStateDirectory} from '../../base/core/cluster-history.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {publicConfig} from '../../engine/transport/this-controller.ts';
import type {RegisterService, WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {lookClient} from '../helpers/probes/look-client.ts';
import {lookSocketPath} from '../helpers/probes/look-protocol.ts';
import {readRuns, watchJobs} from './derive-events.ts';
import {startEventFollower} from './event-follower.ts';
import {startEventPublisher} from './event-publisher.ts';
import {type EventStore, redisEventStore} from './event-store.ts';
import {HistoryFile} from './history-file.ts';
import {type LiveCluster, type LiveClusterDeps, startLiveCluster} from './live-cluster.ts';
import {LiveHub} from './live-hub.ts';
import {PeerClient, type PeerClientDeps} from './peer-client.ts';
import {RequestVerifier} from './peer-signatures.ts';
import {serveReadings, serveSnapshot} from './serve-internal.ts';
import {serveSocket} from './serve-socket.ts';

const tickMs = 250;
/** The service is unhealthy if its latest assessment is older than this. */
const maxAssessmentAgeMs = 15_000;

/** The external dependencies, which tests replace. */
export type RealtimeSources = {
  readonly config: ClusterConfig;
  readonly own: ControllerConfig;
  readonly reader: HostReader;
  readonly store: EventStore;
  /** The number of requests to the look helper since the start. */
  readonly asked: () => number;
  /** Starts polling the cluster and passes each assessment to the listener. */
  readonly watch: (listener: LiveClusterDeps['listener']) => LiveCluster;
};

export const registerRealtime: RegisterService = async (app, context) => {
  const {settings, now, log} = context;
  const config = await publicConfig();
  const own = config.nodes.controllers.find(({hostname}) => hostname === settings.node);
  if (own === undefined) {
    const what = `${settings.node} is not a controller in the configuration`;
    throw new HpchaError({code: 'config', where: 'realtime', what});
  }
  const keys = {key: await context.credential('cluster_key'), identity: await context.credential('internal_tls')};
  const notifier = config.alerts && (await (await import('../alerts/open-notifier.ts')).openNotifier(config, context));
  const helper = lookClient(own.hostname, own.ip_address, lookSocketPath);
  const history = new HistoryFile(realtimeStateDirectory, (thrown) =>
    log('error', 'history-file-failed', errorFields(thrown)),
  );
  const watch: RealtimeSources['watch'] = (listener) =>
    startLiveCluster({
      config,
      own,
      connection: helper,
      peers: peersOf(config, context, keys),
      ...(notifier && {notifier}),
      boot: randomUUID(),
      now,
      listener(judgement, snapshot) {
        listener(judgement, snapshot);
        void history.record(judgement, snapshot);
      },
      failed: (thrown) => log('error', 'bug', errorFields(thrown)),
    });
  const {reader, asked} = helper;
  const store = redisEventStore(context.redis());
  // onClose hooks run in reverse order, so the helper's users stop before the helper is closed.
  app.addHook('onClose', async () => helper.close());
  app.addHook('onClose', () => history.close());
  await registerRealtimeWith({config, own, reader, store, asked, watch})(app, context);
};

export function registerRealtimeWith({config, own, reader, store, asked, watch}: RealtimeSources): RegisterService {
  return async (app, context) => {
    const {settings, now, log} = context;
    const key = await context.credential('cluster_key');
    let newest: {judgement: Judgement; snapshot: Snapshot} | undefined;
    const follower = startEventFollower({
      store,
      onEvents: (events) => hub.events(events),
      onGap: (reason) => hub.gap(reason),
      onTrouble: (error) =>
        error === null ? log('info', 'events-heard') : log('warning', 'events-not-heard', errorFields(error)),
    });
    const hub = new LiveHub(follower, now);
    const live = watch((judgement, snapshot) => {
      newest = {judgement, snapshot};
      hub.publish(judgement);
    });
    const jobs = watchJobs(reader, config.slurm, now);
    const keeper = startEventPublisher({
      holder: `${settings.node} ${randomUUID()}`,
      store,
      jobs: (signal) => (own.services.slurm ? jobs(signal) : null),
      othersHaveJobs: config.nodes.controllers.some(({services, hostname}) => {
        return services.web && services.slurm && hostname !== own.hostname;
      }),
      runs: (signal) => readRuns(reader, signal),
      judgement: () => newest?.judgement,
      now,
      onTrouble: (what, error) =>
        error === null
          ? log('info', 'events-told', {what})
          : log('warning', 'events-not-told', {what, ...errorFields(error)}),
    });
    const ticking = setInterval(() => hub.tick(), tickMs);
    app.addHook('onClose', async () => {
      clearInterval(ticking);
      await keeper.stop();
      follower.stop();
      live.stop();
    });
    addHealth(context, () => newest?.judgement);
    const nodes = observersOf(config).map(({hostname}) => hostname);
    serveReadings(context, live, key, new RequestVerifier(key, nodes, now));
    serveSnapshot(context, () => {
      if (newest === undefined) return undefined;
      const figures = {clients: hub.size, behind: hub.behind, looks: asked()};
      const shown = {...figures, writesEvents: keeper.isHolder(), lastEvent: follower.lastId()};
      return {node: settings.node, ...newest, live: shown};
    });
    await serveSocket(app, context, hub);
  };
}

function peersOf(
  config: ClusterConfig,
  {settings, service, now}: WebContext,
  keys: Pick<PeerClientDeps, 'key' | 'identity'>,
): readonly PeerClient[] {
  return observersOf(config)
    .filter(({hostname}) => hostname !== settings.node)
    .map(
      ({hostname, ip_address}) =>
        new PeerClient({hostname, address: ip_address}, {node: settings.node, ...keys, port: service.port, now}),
    );
}

function addHealth({health, now}: WebContext, judgement: () => Judgement | undefined): void {
  health.add('judgement', {
    essential: true,
    check: async () => {
      const at = judgement()?.at ?? 0;
      if (now() - at <= maxAssessmentAgeMs) return;
      throw new HpchaError({code: 'timeout', where: 'realtime', what: 'no recent health assessment'});
    },
  });
}
