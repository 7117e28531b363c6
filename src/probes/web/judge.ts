// Judges the web services of all controllers, the nginx in front of them, and its certificate.

import type {WebFacts, WebServiceFacts} from '../../base/core/facts/web.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {Message} from '../../base/core/message.ts';
import type {Reading} from '../../base/core/reading.ts';
import {notAsked} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {withheldAppFindings} from '../../base/core/web/app-isolation.ts';
import {alertChannelCheck} from '../../base/core/web/services.ts';
import {word} from '../../base/text/cells.ts';
import {t} from '../../base/text/phrases.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {CellFacts} from '../cells.ts';
import {serviceCells} from '../cells.ts';
import type {JudgeInput, ServiceJudgement} from '../judge-types.ts';
import {inactiveServiceLine, serviceJudgement} from '../service-judgement.ts';
import {authorityFacts, judgeCertificateNames} from './judge-authority.ts';
import {isProxyServing, serves, webTolerance} from './tolerance.ts';

const dayMs = 24 * 3600 * 1000;
/** A certificate this close to expiry means that its renewal has been failing for weeks. */
const criticalDays = 3;
/**
 * Thresholds as a share of the certificate's lifetime. A short-lived certificate is renewed in its last third
 * (templates/web/certificate.sh).
 */
const remainingLifeShare = {warning: 1 / 4, critical: 1 / 10} as const;

type WebHost = {readonly host: HostName; readonly reading: Reading<WebFacts>};

export function judgeWeb(input: JudgeInput): ServiceJudgement {
  const enabled = new Set(controllersWith(input.config, 'web').map(({hostname}) => hostname));
  const hosts: readonly WebHost[] = input.config.nodes.controllers.map(({hostname}) => ({
    host: hostname,
    reading: enabled.has(hostname) ? readingOf(input.snapshot, 'web', hostname) : {...notAsked, why: 'not-enabled'},
  }));
  const own = hosts.flatMap(({host, reading}) =>
    reading.kind === 'seen' ? judgeController(input, host, reading.value) : [],
  );
  const read = [...factsByHost(hosts).values()];
  const seen = [
    ...own,
    ...judgeAcrossControllers(input, hosts),
    ...judgeAlertChannels(hosts),
    ...judgeCertificateNames(input.config, read),
    ...(read.length > 0 ? withheldAppFindings(input.config.web.apps) : []),
  ];
  const {cells, lost} = serviceCells<WebFacts, WebHost>(input, {
    service: 'web',
    hosts,
    seen,
    cellContent: (_host, value) => ({word: cellLabel(value), facts: cellFacts(input, value)}),
    hostDownFinding: ({host}) => finding('WebControllerGone', 'warning', host, {}),
  });
  const deployed = hosts.some(({reading}) => reading.kind !== 'none');
  return serviceJudgement({
    cells,
    findings: [...seen, ...lost],
    line: deployed ? summaryLine(hosts) : inactiveServiceLine(cells),
    tolerance: webTolerance(input, factsByHost(hosts)),
    facts: authorityFacts(input.config, read),
  });
}

function factsByHost(hosts: readonly WebHost[]): ReadonlyMap<HostName, WebFacts> {
  return new Map(hosts.flatMap(({host, reading}) => (reading.kind === 'seen' ? [[host, reading.value] as const] : [])));
}

function judgeController(input: JudgeInput, host: HostName, facts: WebFacts): readonly Finding[] {
  const services = Object.entries(facts.services).flatMap(([name, service]) => judgeService(host, name, service));
  return [...services, ...judgeProxy(host, facts), ...judgeCertificate(input, host, facts)];
}

/** A fault of one service on one controller is a warning, because its peers serve in the meantime. */
function judgeService(host: HostName, service: string, facts: WebServiceFacts): readonly Finding[] {
  if (facts.unit.active === 'activating') return [finding('WebServiceStarting', 'warning', host, {name: service})];
  if (!isRunning(facts.unit)) {
    return [finding('WebServiceDown', 'warning', host, {name: service, state: facts.unit.active}, 'start')];
  }
  if (facts.http === null) {
    return [finding('WebServiceSilent', 'warning', host, {name: service, why: facts.error ?? t('empty response')})];
  }
  const dependencies = facts.failing.filter((check) => !check.startsWith(alertChannelCheck));
  const failing = dependencies.join(', ') || '?';
  if (facts.http !== 200 || facts.status === 'failed') {
    return [finding('WebServiceFailed', 'warning', host, {name: service, http: facts.http, checks: failing})];
  }
  const onlyAlertChannelsFail = dependencies.length === 0 && facts.failing.length > 0;
  if (facts.status === 'ok' || onlyAlertChannelsFail) return [];
  return [finding('WebServiceDegraded', 'warning', host, {name: service, checks: failing})];
}

/** The controllers share one outbox, so a failing channel is one finding for the cluster. */
function judgeAlertChannels(hosts: readonly WebHost[]): readonly Finding[] {
  const failing = [...factsByHost(hosts).values()]
    .flatMap(({services}) => services['realtime']?.failing ?? [])
    .filter((check) => check.startsWith(alertChannelCheck))
    .map((check) => check.slice(alertChannelCheck.length));
  if (failing.length === 0) return [];
  const channels = [...new Set(failing)].sort().join(', ');
  return [finding('AlertChannelFailing', 'warning', 'cluster', {channels}, 'test-alerts')];
}

function judgeProxy(host: HostName, {proxy}: WebFacts): readonly Finding[] {
  if (!isRunning(proxy.unit)) return [finding('WebProxyDown', 'warning', host, {state: proxy.unit.active}, 'start')];
  if (proxy.http === 200) return [];
  const why = proxy.error ?? t('HTTP status {status}', {status: proxy.http ?? 'nothing'});
  return [finding('WebProxySilent', 'warning', host, {why})];
}

function judgeCertificate({snapshot, config}: JudgeInput, host: HostName, {certificate}: WebFacts): readonly Finding[] {
  if (certificate === null) return [finding('WebCertificateMissing', 'warning', host, {})];
  const left = certificate.notAfter - snapshot.at;
  const params = {days: Math.floor(left / dayMs), issuer: certificate.issuer, until: isoDate(certificate.notAfter)};
  if (left <= 0) return [finding('WebCertificateExpired', 'critical', host, params, 'start')];
  if (snapshot.at > 0 && certificate.notBefore > snapshot.at) {
    return [finding('WebCertificateNotYet', 'warning', host, {from: isoDate(certificate.notBefore)})];
  }
  const life = certificate.notAfter - certificate.notBefore;
  if (left < Math.min(criticalDays * dayMs, life * remainingLifeShare.critical)) {
    return [finding('WebCertificateEnds', 'critical', host, params, 'start')];
  }
  if (left < Math.min(config.thresholds.certificate_warning_days * dayMs, life * remainingLifeShare.warning)) {
    return [finding('WebCertificateEnds', 'warning', host, params, 'start')];
  }
  return [];
}

/** Judges across controllers: a service or nginx that responds nowhere, and differing versions. */
function judgeAcrossControllers(input: JudgeInput, hosts: readonly WebHost[]): readonly Finding[] {
  const seen = hosts.flatMap(({reading}) => (reading.kind === 'seen' ? [reading.value] : []));
  // A controller that is confirmed down serves nothing. Only one whose state is unknown may still be serving.
  const mayServeUnread = hosts.some(
    ({host, reading}) => reading.kind === 'lost' && presenceFromPeers(input, host).presence !== 'lost',
  );
  if (seen.length === 0) return [];
  const names = Object.keys(seen[0]?.services ?? {});
  const nowhere = [
    ...(seen.some(({proxy}) => isProxyServing(proxy)) ? [] : ['nginx']),
    ...names.filter((name) => !seen.some((facts) => serves(facts.services[name]))),
  ];
  const found = nowhere.map((name) =>
    finding('WebServiceNowhere', mayServeUnread ? 'warning' : 'critical', 'cluster', {name}),
  );
  const versions = new Set(seen.flatMap(({services}) => Object.values(services).flatMap(({version}) => version ?? [])));
  if (versions.size > 1) {
    const list = [...versions].sort().join(', ');
    found.push(finding('WebVersionsDiffer', 'warning', 'cluster', {versions: list}, 'start'));
  }
  return found;
}

function cellLabel({services, proxy}: WebFacts): Message {
  const all = Object.values(services);
  if (!isRunning(proxy.unit)) return word('web.proxy-down');
  return word('web.good', {good: all.filter(serves).length, all: all.length});
}

function cellFacts({snapshot}: JudgeInput, {services, proxy, certificate}: WebFacts): CellFacts {
  const each = Object.entries(services).flatMap(([name, facts]): readonly (readonly [string, CellFacts[string]])[] => [
    [name, facts.http === null ? String(facts.error ?? facts.unit.active) : (facts.status ?? String(facts.http))],
    [`${name}_ms`, facts.latencyMs],
  ]);
  const versions = new Set(Object.values(services).flatMap(({version}) => version ?? []));
  return {
    ...Object.fromEntries(each),
    nginx: proxy.unit.active,
    nginx_ms: proxy.latencyMs,
    version: versions.size === 0 ? null : [...versions].sort().join(', '),
    certificate_days: certificate === null ? null : Math.floor((certificate.notAfter - snapshot.at) / dayMs),
    certificate_issuer: certificate?.issuer ?? null,
    certificate_until: certificate === null ? null : isoDate(certificate.notAfter),
  };
}

function summaryLine(hosts: readonly WebHost[]): Message {
  const seen = hosts.flatMap(({reading}) => (reading.kind === 'seen' ? [reading.value] : []));
  const all = seen.flatMap(({services}) => Object.values(services));
  const asked = hosts.filter(({reading}) => reading.kind !== 'none').length;
  return word('web.line', {good: all.filter(serves).length, all: all.length, seen: seen.length, asked});
}

function isoDate(at: number): string {
  return new Date(at).toISOString().slice(0, 10);
}

function finding<Code extends FindingCode>(
  code: Code,
  level: Finding['level'],
  where: Finding['where'],
  params: FindingParams<Code>,
  remedy?: string,
): Finding {
  const base = {code, level, where, service: 'web', params} as const;
  return asFinding(remedy === undefined ? base : {...base, remedy});
}
