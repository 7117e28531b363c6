// `status`: probes the cluster once and evaluates the result. The exit code is the overall status.

import {withEarlierDrillFindings} from '../../base/core/drill/last-drill.ts';
import {HpchaError} from '../../base/core/error.ts';
import {exitCodeForLevel} from '../../base/core/level.ts';
import {type Language, translate} from '../../base/core/message.ts';
import {formatAge} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import {type ServiceId, services} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {IncidentTracker} from '../../engine/incidents/tracker.ts';
import type {CollectDeps} from '../../engine/monitor/collect.ts';
import {readOneService} from '../../engine/monitor/one-service.ts';
import type {JudgedSnapshot} from '../../engine/monitor/read-twice.ts';
import {readTwice} from '../../engine/monitor/read-twice.ts';
import {statusJson} from '../../engine/monitor/status-json.ts';
import {readEarlierDrills} from '../../engine/runner/drill/last-drills.ts';
import type {Transport} from '../../engine/transport/host.ts';
import {isLocalAddress} from '../../engine/transport/local-link.ts';
import {statusProbes} from '../../probes/services.ts';
import {fullStatusChannel} from '../launch/status-run.ts';
import {nagiosLine} from './nagios-line.ts';
import {oldStatusJson} from './old-lines/json-shapes.ts';
import {makePaint} from './paint.ts';
import {statusText} from './status-text.ts';

export type StatusDeps = {
  readonly config: ClusterConfig;
  readonly transport: Pick<Transport, 'connection'>;
  readonly now: () => Instant;
  readonly stdout: (text: string) => void;
  readonly stdoutIsTty: boolean;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly signal: AbortSignal;
};

export type StatusOptions = {
  readonly all?: boolean;
  readonly service?: string;
  readonly json?: boolean;
  /** Print the legacy script's JSON instead, which describes all services of one host. */
  readonly oldJson?: boolean;
  readonly nagios?: boolean;
  readonly color?: boolean;
  readonly lang?: Language;
  /** The time limit of each probe, in seconds. */
  readonly timeout?: number;
};

/** Prints the status and resolves to its exit code: 0 ok, 1 warning, 2 critical or 3 unknown. */
export async function runStatus(
  deps: StatusDeps,
  options: StatusOptions,
  startedAt = performance.now(),
): Promise<0 | 1 | 2 | 3> {
  const named = options.service === undefined ? undefined : serviceNamed(options.service);
  const only = options.oldJson === true ? undefined : named;
  const reading = collectDeps(deps, options);
  const [result, earlierDrills] = await Promise.all([
    only === undefined
      ? readTwice(statusProbes, reading, deps.signal, startedAt)
      : readOneService(only, reading, deps.signal, startedAt),
    readEarlierDrills(deps.config.cluster.name, deps.env),
  ]);
  const judgement = withEarlierDrillFindings(
    new IncidentTracker(deps.config).follow(result.judgement, result.snapshot),
    earlierDrills.filter(({service}) => only === undefined || service === only),
  );
  // After a cancellation, the interrupted probes have failed. A status based on them would say nothing about the
  // cluster.
  if (deps.signal.aborted) throw new HpchaError({code: 'cancelled', where: 'status', what: 'cancelled'});
  deps.stdout(statusOutput({...result, judgement}, deps, options));
  if (only === undefined) fullStatusChannel.publish({});
  return exitCodeForLevel(judgement.level);
}

/** `ageMs` is the age of the oldest reading, and is given only for a cached result. */
export function statusOutput(result: JudgedSnapshot, deps: StatusDeps, options: StatusOptions, ageMs?: number): string {
  const {lang: language = 'en', service} = options;
  if (options.oldJson === true) {
    const here = deps.config.nodes.controllers.find(({ip_address}) => isLocalAddress(ip_address));
    return `${oldStatusJson(result, deps.config, here?.hostname)}\n`;
  }
  if (options.nagios === true) return nagiosLine(result.judgement, language);
  if (options.json === true) return `${statusJson(result.judgement, ageMs)}\n`;
  const paint = makePaint({tty: deps.stdoutIsTty, color: options.color ?? true, noColor: deps.env['NO_COLOR']});
  const text = statusText(result.judgement, {
    language,
    paint,
    all: options.all === true,
    ...(service && {only: serviceNamed(service)}),
  });
  return ageMs === undefined
    ? text
    : `${text}${translate(t('cached result: every controller responded just now; the oldest reading is {age} old', {age: formatAge(ageMs)}), language)}\n`;
}

function collectDeps(deps: StatusDeps, options: StatusOptions): CollectDeps {
  const {config, transport, now} = deps;
  return {config, transport, now, ...(options.timeout === undefined ? {} : {timeoutMs: options.timeout * 1000})};
}

function serviceNamed(name: string): ServiceId {
  const found = services.find((id) => id === name);
  if (found !== undefined) return found;
  throw new HpchaError({
    code: 'usage',
    where: 'status',
    what: t('unknown service {service}', {service: name}),
    hint: t('valid values: {names}', {names: services.join(', ')}),
  });
}
