// The service Metrics: status, findings, history and metrics of the cluster, and what operators and administrators do from the pages.

import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import {webServices} from '../../core/web/services.ts';
import type {HostReader} from '../../transport/host.ts';
import type {RegisterService} from '../app/web-app.ts';
import {askAct} from '../helpers/act/act-protocol.ts';
import {lookClient} from '../helpers/look/look-client.ts';
import {lookSocketPath} from '../helpers/look/look-protocol.ts';
import {publicConfig} from '../helpers/this-controller.ts';
import {redisAcknowledgements, serveAcknowledgements} from './acknowledgements.ts';
import {type AskPeerJournal, serveInside} from './logs.ts';
import {type AskPeerRun, serveActions, serveRuns} from './runs.ts';
import {type AskRealtime, realtimeAsker, serveStatus} from './status.ts';

/** What tests replace: everything that is not in this process. */
export type MetricsSources = {
  readonly config: ClusterConfig;
  /** Logs and the audit journal alone are asked here, everything else comes from realtime. */
  readonly reader: HostReader;
  readonly ask: AskRealtime;
  readonly act: typeof askAct;
  /** Other controllers; their metrics services are asked where it is left out. */
  readonly peers?: {readonly journal: AskPeerJournal; readonly run: AskPeerRun};
};

export const registerMetrics: RegisterService = async (app, context) => {
  const {settings, now} = context;
  const config = await publicConfig();
  const own = config.nodes.controllers.find(({hostname}) => hostname === settings.node);
  const realtime = webServices.find(({name}) => name === 'realtime');
  if (own === undefined || realtime === undefined) {
    const what = `${settings.node} is no controller of the configuration`;
    throw new HpchaError({code: 'config', where: 'metrics', what});
  }
  // Connects with the first question.
  const helper = lookClient(own.hostname, own.ip_address, lookSocketPath);
  app.addHook('onClose', async () => helper.close());
  const ask = realtimeAsker(settings.node, realtime.port, now);
  await registerMetricsWith({config, reader: helper.reader, ask, act: askAct})(app, context);
};

export function registerMetricsWith({config, reader, ask, act, peers}: MetricsSources): RegisterService {
  return async (app, context) => {
    context.health.add('realtime', {essential: true, check: async () => void (await ask())});
    serveStatus(app, context, ask);
    serveActions(app, context, act);
    serveRuns(app, context, reader, {act, ...(peers === undefined ? {} : {askPeer: peers.run})});
    serveInside(app, context, config, reader, peers?.journal);
    serveAcknowledgements(app, context, redisAcknowledgements(context.redis));
  };
}
