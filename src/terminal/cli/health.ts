// `health`: the status, latency and version of each web service on each controller. The exit code is the overall
// status.

import stringWidth from 'string-width';
import {HpchaError} from '../../base/core/error.ts';
import type {WebFacts, WebServiceFacts} from '../../base/core/facts/web.ts';
import {exitCodeForLevel, type Level, worstLevel} from '../../base/core/level.ts';
import type {Language} from '../../base/core/message.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {type WebService, webServices} from '../../base/core/web/services.ts';
import {healthText, levelText} from '../../base/text/commands.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {readTwice} from '../../engine/monitor/read-twice.ts';
import {probesForService} from '../../probes/services.ts';
import {compactHealth, oldHealthJson} from './old-lines/health-shapes.ts';
import {isoSeconds} from './old-lines/json-shapes.ts';
import {padTo} from './run/plan-text.ts';
import type {StatusDeps} from './status.ts';

export type HealthOptions = {
  /** `old-json` and `compact` are the formats of the legacy script. */
  readonly output: 'table' | 'json' | 'old-json' | 'compact';
  /** Check only this web service. */
  readonly service?: string;
  readonly lang?: Language;
  /** The time limit of each probe, in seconds. */
  readonly timeout?: number;
};

type Row = {
  readonly service: WebService;
  readonly host: string;
  readonly status: string;
  readonly latencyMs: number | null;
  readonly version: string | null;
};

/** Resolves to 0 ok, 1 warning, 2 critical or 3 unknown. A service that could not be queried is never ok. */
export async function runHealth(deps: StatusDeps, options: HealthOptions): Promise<0 | 1 | 2 | 3> {
  const selected = selectServices(options.service);
  const {config, transport, now} = deps;
  if (!config.nodes.controllers.some(({services}) => services.web)) return notEnabled(deps, options);
  const timeout = options.timeout === undefined ? {} : {timeoutMs: options.timeout * 1000};
  const {judgement, snapshot} = await readTwice(
    probesForService('web'),
    {config, transport, now, ...timeout},
    deps.signal,
  );
  if (deps.signal.aborted) throw new HpchaError({code: 'cancelled', where: 'health', what: 'cancelled'});
  const rows = healthRows(config, snapshot, selected);
  const level = overallLevel(judgement, selected);
  const texts: {readonly [O in HealthOptions['output']]: () => string} = {
    json: () => `${JSON.stringify(healthJson(judgement, snapshot, config, {rows, level}))}\n`,
    table: () => healthTable(judgement, config, selected, rows, options.lang ?? 'en'),
    'old-json': () => `${oldHealthJson(snapshot, config, selected)}\n`,
    compact: () => `${compactHealth(snapshot, config, selected)}\n`,
  };
  deps.stdout(texts[options.output]());
  return exitCodeForLevel(level);
}

/** Disabled web services are not a problem, but they are not reported as ok either. */
function notEnabled({config, now, stdout}: StatusDeps, {output, lang}: HealthOptions): 0 {
  const {name: cluster} = config.cluster;
  const note = {code: 'WebNotEnabled', level: 'info', where: 'cluster', service: 'web', params: {}} as const;
  const at = new Date(now()).toISOString();
  const findings = [{...note, what: findingText(note, 'en')}];
  const json =
    output === 'old-json'
      ? {timestamp: isoSeconds(now()), checks: []}
      : {schema: 1, cluster, at, verdict: 'none', services: {}, certificates: {}, findings};
  stdout(
    output === 'json' || output === 'old-json' ? `${JSON.stringify(json)}\n` : `${findingText(note, lang ?? 'en')}\n`,
  );
  return 0;
}

function selectServices(name: string | undefined): readonly WebService[] {
  if (name === undefined) return webServices;
  const found = webServices.filter((service) => service.name === name);
  if (found.length > 0) return found;
  throw new HpchaError({
    code: 'usage',
    where: 'health',
    what: t('unknown web service {name}', {name}),
    hint: t('valid values: {names}', {names: webServices.map((service) => service.name).join(', ')}),
  });
}

function healthRows(config: ClusterConfig, snapshot: Snapshot, selected: readonly WebService[]): readonly Row[] {
  return selected.flatMap((service) =>
    config.nodes.controllers
      .filter(({services}) => services.web)
      .map(({hostname}) => {
        const reading = readingOf(snapshot, 'web', hostname);
        if (reading.kind === 'none') return {...empty(service, hostname), status: reading.why};
        if (reading.kind === 'lost') return {...empty(service, hostname), status: 'lost'};
        return healthRow(service, hostname, reading.value);
      }),
  );
}

function empty(service: WebService, host: string): Omit<Row, 'status'> {
  return {service, host, latencyMs: null, version: null};
}

function healthRow(service: WebService, host: string, facts: WebFacts): Row {
  const seen = facts.services[service.name];
  if (seen === undefined) return {...empty(service, host), status: 'not-deployed'};
  return {service, host, status: serviceStatus(seen), latencyMs: seen.latencyMs, version: seen.version};
}

function serviceStatus(facts: WebServiceFacts): string {
  if (facts.http === null) return isRunning(facts.unit) ? 'silent' : facts.unit.active;
  return facts.status ?? `http ${facts.http}`;
}

/**
 * The status of the selected services. Findings about other web services are ignored; findings that name no service
 * count.
 */
function overallLevel(judgement: Judgement, selected: readonly WebService[]): Level {
  const names = new Set<string>(selected.map(({name}) => name));
  const verdict = judgement.services.web;
  if (verdict.level === 'none') return 'unknown';
  const own = judgement.findings.filter(({service, params}) => {
    const {name} = params;
    return service === 'web' && (typeof name !== 'string' || names.has(name));
  });
  const unreachable = Object.values(verdict.controllers).filter(({reading}) => reading === 'lost');
  return worstLevel([...own.map(({level}) => level), ...unreachable.map(({level}) => level)]);
}

function healthTable(
  judgement: Judgement,
  config: ClusterConfig,
  selected: readonly WebService[],
  rows: readonly Row[],
  language: Language,
): string {
  const hosts = config.nodes.controllers.filter(({services}) => services.web).map(({hostname}) => hostname);
  const head = [...(['service', 'port', 'path'] as const).map((id) => healthText(language, id)), ...hosts];
  const lines = selected.map((service) => [
    service.name,
    String(service.port),
    service.path === '' ? '/' : service.path,
    ...hosts.map((host) =>
      cellText(
        rows.find((row) => row.service === service && row.host === host),
        language,
      ),
    ),
  ]);
  const widths = head.map((_, column) => Math.max(...[head, ...lines].map((line) => stringWidth(line[column] ?? ''))));
  const pad = (line: readonly string[]) => line.map((cell, column) => padTo(cell, widths[column] ?? 0)).join('  ');
  const findings = judgement.findings
    .filter(({service}) => service === 'web' || service === 'host')
    .map((finding) => `${levelText(language, finding.level)}: ${findingText(finding, language)}`);
  return `${[head, ...lines]
    .map((line) => pad(line).trimEnd())
    .concat(findings.length === 0 ? [] : ['', ...findings])
    .join('\n')}\n`;
}

/** Statuses that the table translates. The others are states of a systemd unit or HTTP status codes. */
const translatedStatuses = [
  'ok',
  'degraded',
  'failed',
  'lost',
  'silent',
  'not-deployed',
  'not-asked',
  'not-enabled',
] as const;

function cellText(row: Row | undefined, language: Language): string {
  if (row === undefined) return '-';
  const known = translatedStatuses.find((status) => status === row.status);
  const status = known === undefined ? row.status : healthText(language, `status.${known}`);
  return row.latencyMs === null ? status : `${status} ${row.latencyMs} ms`;
}

function healthJson(
  judgement: Judgement,
  snapshot: Snapshot,
  config: ClusterConfig,
  {rows, level}: {readonly rows: readonly Row[]; readonly level: Level},
): object {
  const certificates = config.nodes.controllers.flatMap(({hostname}) => {
    const reading = readingOf(snapshot, 'web', hostname);
    if (reading.kind !== 'seen' || reading.value.certificate === null) return [];
    const {issuer, notAfter, names} = reading.value.certificate;
    return [[hostname, {issuer, notAfter: new Date(notAfter).toISOString(), names}] as const];
  });
  return {
    schema: 1,
    cluster: judgement.cluster,
    at: new Date(judgement.at).toISOString(),
    verdict: level,
    services: Object.fromEntries(
      [...new Set(rows.map(({service}) => service))].map((service) => [
        service.name,
        {
          port: service.port,
          path: service.path === '' ? '/' : service.path,
          controllers: controllersJson(rows, service),
        },
      ]),
    ),
    certificates: Object.fromEntries(certificates),
    findings: judgement.findings
      .filter(({service}) => service === 'web' || service === 'host')
      .map((finding) => ({...finding, what: findingText(finding, 'en')})),
  };
}

function controllersJson(rows: readonly Row[], service: WebService): object {
  return Object.fromEntries(
    rows
      .filter((row) => row.service === service)
      .map(({host, status, latencyMs, version}) => [host, {status, latencyMs, version}]),
  );
}
