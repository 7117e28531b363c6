// The metrics service. It registers the routes for status, history, actions, runs, logs and acknowledgements.

import {HpchaError} from '../../base/core/error.ts';
import {webServices} from '../../base/core/web/services.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {publicConfig} from '../../engine/transport/this-controller.ts';
import {internalAgent} from '../app/internal-tls.ts';
import type {RegisterService} from '../app/web-app.ts';
import {callActHelper} from '../helpers/operations/act-protocol.ts';
import {lookClient} from '../helpers/probes/look-client.ts';
import {lookSocketPath} from '../helpers/probes/look-protocol.ts';
import {raisedAlerts} from '../realtime/event-store.ts';
import {redisAcknowledgements, serveAcknowledgements} from './acknowledgements.ts';
import {serveActions} from './action-routes.ts';
import {serveAlerts} from './alert-route.ts';
import {type FetchPeerJournal, peerJournals, serveLogsAndConfig} from './logs.ts';
import {type FetchPeerRun, peerRuns} from './peer-runs.ts';
import {serveReport} from './report-route.ts';
import {serveRuns} from './runs.ts';
import {createSnapshotSource, type SnapshotSource} from './snapshot-source.ts';
import {serveStatus} from './status-routes.ts';

/** The external dependencies, which tests replace. */
export type MetricsSources = {
  readonly config: ClusterConfig;
  /** Used only for the end of the audit log. */
  readonly reader: HostReader;
  readonly ask: SnapshotSource;
  readonly act: typeof callActHelper;
  /** An edit of users or partitions does not restart the service, so `config` may lack it. */
  readonly readConfig?: () => Promise<ClusterConfig>;
  /** Access to the other controllers. */
  readonly peers: {readonly journal: FetchPeerJournal; readonly run: FetchPeerRun};
};

export const registerMetrics: RegisterService = async (app, context) => {
  const {settings, now} = context;
  const config = await publicConfig();
  const own = config.nodes.controllers.find(({hostname}) => hostname === settings.node);
  const realtime = webServices.find(({name}) => name === 'realtime');
  if (own === undefined || realtime === undefined) {
    const what = `${settings.node} is not a controller in the configuration`;
    throw new HpchaError({code: 'config', where: 'metrics', what});
  }
  // The client connects on its first request.
  const helper = lookClient(own.hostname, own.ip_address, lookSocketPath);
  app.addHook('onClose', async () => helper.close());
  const ask = createSnapshotSource(settings.node, realtime.port, now);
  const agent = internalAgent(await context.credential('internal_tls'));
  const {port, path} = context.service;
  const peers = {journal: peerJournals(port, path, agent), run: peerRuns(port, path, agent)};
  const sources = {config, readConfig: publicConfig, reader: helper.reader, ask, act: callActHelper, peers};
  await registerMetricsWith(sources)(app, context);
};

export function registerMetricsWith(sources: MetricsSources): RegisterService {
  const {config, readConfig = async () => config, reader, ask, act, peers} = sources;
  return async (app, context) => {
    context.health.add('realtime', {essential: true, check: async () => void (await ask())});
    serveStatus(app, context, ask);
    serveActions(app, context, act);
    serveReport(app, context, act);
    serveRuns(app, context, reader, {act, askPeer: peers.run});
    serveLogsAndConfig(app, context, readConfig, act, peers.journal);
    const acknowledgements = redisAcknowledgements(context.redis);
    serveAcknowledgements(app, context, acknowledgements);
    serveAlerts(app, context, () => raisedAlerts(context.redis()), acknowledgements);
  };
}
