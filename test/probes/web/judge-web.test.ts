// The web judge: expiring certificates are reported in time, and a fault on one controller is not an outage.

import {describe, expect, test} from 'vitest';
import type {KeepalivedFacts} from '../../../src/base/core/facts/keepalived.ts';
import type {WebFacts, WebServiceFacts} from '../../../src/base/core/facts/web.ts';
import type {Reading} from '../../../src/base/core/reading.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {judgeWeb} from '../../../src/probes/web/judge.ts';
import {configOf, lost, seen, unit} from '../../actions/support/cluster.ts';
import {galera, galeraStatus} from '../support/readings.ts';

const now = Date.UTC(2026, 5, 1);
const day = 24 * 3600 * 1000;
const config = configOf();

function service(over: Partial<WebServiceFacts> = {}): WebServiceFacts {
  return {
    unit: unit('hpcha-web@auth.service', 'active'),
    ...{http: 200, latencyMs: 3, error: null, status: 'ok', version: '1', failing: []},
    ...over,
  };
}

function web(over: Partial<WebFacts> = {}): WebFacts {
  return {
    services: {auth: service(), jobs: service()},
    proxy: {unit: unit('nginx.service', 'active'), http: 200, latencyMs: 2, error: null},
    certificate: {
      ...{subject: 'cluster.local', issuer: 'authority', notBefore: now - day, notAfter: now + 300 * day},
      ...{names: 'DNS:cluster.local, IP Address:10.0.0.100', fingerprint: 'ab'},
    },
    ...over,
  };
}

function judged(readings: readonly Reading<WebFacts>[]) {
  const snapshot = emptySnapshot('test', now);
  const reach = Object.fromEntries(
    config.nodes.controllers.map(({hostname}) => [hostname, seen({user: 'root', root: true, rttMs: 1})]),
  );
  const column = Object.fromEntries(
    config.nodes.controllers.map(({hostname}, index) => [hostname, readings[index] ?? seen(web())]),
  );
  return judgeWeb({config, history: [], snapshot: {...snapshot, hosts: {...snapshot.hosts, reach, web: column}}});
}

function certificate(left: number): Reading<WebFacts> {
  const {certificate: whole} = web();
  const dates = {notBefore: Math.min(now - day, now + left - 397 * day), notAfter: now + left};
  return seen(web({certificate: whole === null ? null : {...whole, ...dates}}));
}

const codes = (part: ReturnType<typeof judged>) =>
  part.findings.map(({code, level, where}) => `${code} ${level} ${where}`);

/** A controller's keepalived state: it holds the VIP, could take it, or cannot. */
function vrrp(state: 'MASTER' | 'BACKUP' | 'FAULT'): Reading<KeepalivedFacts> {
  return seen({
    unit: unit('keepalived.service', 'active'),
    ...{vipOn: state === 'MASTER' ? 'eth0' : null, mac: null, neighbourMac: null, neighbourState: null},
    ...{vrrpState: state, lastTransitionAt: 0, transitions10min: 0, transitions: [], maintenance: null, checks: {}},
    now,
  });
}

describe('the fault tolerance of the portal', () => {
  const states = ['MASTER', 'BACKUP', 'BACKUP'] as const;
  const left = (
    readings: readonly Reading<WebFacts>[],
    vrrpStates: readonly ('MASTER' | 'BACKUP' | 'FAULT')[] = states,
    of = config,
  ): number | null => {
    const snapshot = emptySnapshot('test', now);
    const hosts = of.nodes.controllers.map(({hostname}) => hostname);
    const column = <T>(make: (index: number) => T) =>
      Object.fromEntries(hosts.map((host, index) => [host, make(index)] as const));
    const columns = {
      reach: column(() => seen({user: 'root', root: true, rttMs: 1})),
      web: column((index) => readings[index] ?? seen(web())),
      keepalived: column((index) => vrrp(vrrpStates[index] ?? 'BACKUP')),
    };
    return judgeWeb({config: of, history: [], snapshot: {...snapshot, hosts: {...snapshot.hosts, ...columns}}}).verdict
      .tolerance;
  };
  const without = (over: Partial<WebFacts['services']>): Reading<WebFacts> =>
    seen(web({services: {...web().services, ...over} as WebFacts['services']}));
  const silent = service({http: null, status: null, error: 'refused'});

  test('is all but one while each controller has all services and an nginx that the VIP can move to', () => {
    expect(left([])).toBe(2);
  });

  test('one less for a service that two have, and none where one alone has it', () => {
    expect(left([without({jobs: silent})])).toBe(1);
    expect(left([without({jobs: silent}), without({jobs: silent})])).toBe(0);
    expect(left([without({jobs: silent}), without({auth: silent})])).toBe(1);
  });

  test('one less for an nginx that does not answer, and for one that the address cannot go to', () => {
    const closed = seen(web({proxy: {...web().proxy, http: 502}}));
    expect(left([closed])).toBe(1);
    expect(left([], ['MASTER', 'BACKUP', 'FAULT'])).toBe(1);
    expect(left([], ['MASTER', 'FAULT', 'FAULT'])).toBe(0);
  });

  test('does not count unread controllers, and is unknown if none was read', () => {
    expect(left([lost('no answer')])).toBe(1);
    expect(left([lost('no answer'), lost('no answer'), lost('no answer')])).toBeNull();
  });

  test('is unknown, not zero, if keepalived was not queried, as in `health`', () => {
    expect(judged([]).verdict.tolerance).toBeNull();
  });

  test('is never negative', () => {
    const all = without({jobs: silent});
    expect(left([all, all, all])).toBe(0);
  });

  test('counts each controller’s own nginx if keepalived is disabled', () => {
    const none = configOf(3, {}, [{keepalived: false}, {keepalived: false}, {keepalived: false}]);
    expect(left([], ['FAULT', 'FAULT', 'FAULT'], none)).toBe(2);
  });

  test('counts only the controllers that precede one that can take the VIP but has no web services', () => {
    const last = configOf(3, {}, [{}, {}, {web: false}]);
    expect(left([], states, last)).toBe(1);
    const middle = configOf(3, {}, [{}, {web: false}, {}]);
    expect(left([], states, middle)).toBe(0);
    // It holds the VIP now, so users cannot reach the others.
    expect(left([], ['BACKUP', 'MASTER', 'BACKUP'], middle)).toBe(0);
    // The VIP cannot move there, so the others succeed each other.
    expect(left([], ['MASTER', 'FAULT', 'BACKUP'], middle)).toBe(1);
  });

  test('of two controllers with web services one, of one none', () => {
    const some = configOf(3, {}, [{}, {}, {web: false, keepalived: false}]);
    expect(left([], states, some)).toBe(1);
    expect(left([], states, configOf(3, {}, [{}, {web: false}, {web: false}]))).toBe(0);
    expect(left([], states, configOf(3, {}, [{web: false}, {web: false}, {web: false}]))).toBeNull();
  });
});

describe('the certificate', () => {
  test.each([
    [300 * day, 'ok', []],
    [20 * day, 'warning', ['WebCertificateEnds warning server1']],
    [2 * day, 'critical', ['WebCertificateEnds critical server1']],
    [-1, 'critical', ['WebCertificateExpired critical server1']],
  ] as const)('with %i ms left', (left, level, found) => {
    const part = judged([certificate(left)]);
    expect(part.verdict.level).toBe(level);
    expect(codes(part)).toEqual(found);
  });

  test.each([
    // Of six days: renewed with two days left, missed with one and a half.
    [6 * day, 2 * day, []],
    [6 * day, 1.4 * day, ['WebCertificateEnds warning server1']],
    [6 * day, 0.5 * day, ['WebCertificateEnds critical server1']],
    [90 * day, 25 * day, []],
    [90 * day, 20 * day, ['WebCertificateEnds warning server1']],
  ])('that lives for %i ms is late by its own measure, with %i ms left', (life, left, found) => {
    const {certificate: whole} = web();
    const short = whole === null ? null : {...whole, notBefore: now + left - life, notAfter: now + left};
    expect(codes(judged([seen(web({certificate: short}))]))).toEqual(found);
  });

  test('that cannot be read is reported', () => {
    expect(codes(judged([seen(web({certificate: null}))]))).toEqual(['WebCertificateMissing warning server1']);
  });

  test('that is not valid yet is a warning that says from when', () => {
    const {certificate: whole} = web();
    const from = (notBefore: number) =>
      judged([seen(web({certificate: whole === null ? null : {...whole, notBefore}}))]);
    const part = from(now + 1);
    expect(codes(part)).toEqual(['WebCertificateNotYet warning server1']);
    expect(part.findings[0]?.params).toEqual({from: '2026-06-01'});
    expect(part.verdict).toMatchObject({level: 'warning', controllers: {server1: {level: 'warning'}}});
    expect(codes(from(now))).toEqual([]);
  });

  test('tells how many days are left', () => {
    expect(judged([certificate(20 * day + 5)]).findings[0]?.params).toMatchObject({days: 20, until: '2026-06-21'});
  });
});

describe('a service', () => {
  const broken = (over: Partial<WebServiceFacts>) => seen(web({services: {auth: service(over), jobs: service()}}));

  test.each([
    [{unit: unit('hpcha-web@auth.service', 'failed'), http: null}, 'WebServiceDown'],
    [{unit: unit('hpcha-web@auth.service', 'activating'), http: null, status: null}, 'WebServiceStarting'],
    [{http: null, error: 'no answer within 3 s', status: null}, 'WebServiceSilent'],
    [{http: 503, status: 'failed', failing: ['database']}, 'WebServiceFailed'],
    [{status: 'degraded', failing: ['redis']}, 'WebServiceDegraded'],
    // An unparsable body does not count as a healthy service.
    [{status: null}, 'WebServiceDegraded'],
  ] as const)('that fails on one controller is a warning: %j', (over, code) => {
    const part = judged([broken(over)]);
    expect(codes(part)).toEqual([`${code} warning server1`]);
    expect(part.verdict.level).toBe('warning');
  });

  test('that works nowhere is critical', () => {
    const away = broken({http: null, error: 'nothing listens there', status: null});
    expect(codes(judged([away, away, away]))).toContain('WebServiceNowhere critical cluster');
  });

  test('of another build than its peers is named', () => {
    expect(codes(judged([broken({version: '2'})]))).toEqual(['WebVersionsDiffer warning cluster']);
  });
});

test('an unread controller is never ok, and is not counted as serving', () => {
  const part = judged([lost('no answer')]);
  expect(part.verdict.level).toBe('unknown');
  expect(part.verdict.line.en).toBe('4 of 4 services respond on 2 of 3 controllers');
});

test('nginx that is down on a controller is named', () => {
  const down = seen(web({proxy: {unit: unit('nginx.service', 'failed'), http: null, latencyMs: null, error: null}}));
  const part = judged([down]);
  expect(codes(part)).toEqual(['WebProxyDown warning server1']);
  expect(part.verdict.controllers['server1']?.word.en).toBe('nginx down');
});

test('nginx that answers nowhere is critical: no browser gets through to any service', () => {
  const down = seen(web({proxy: {unit: unit('nginx.service', 'inactive'), http: null, latencyMs: null, error: null}}));
  const part = judged([down, down, down]);
  expect(codes(part)).toContain('WebServiceNowhere critical cluster');
  expect(part.findings.find(({where}) => where === 'cluster')?.params).toEqual({name: 'nginx'});
  // A controller of unknown state may still be serving.
  expect(codes(judged([down, down, lost('no answer')]))).toContain('WebServiceNowhere warning cluster');
});

test.each([
  [{http: null, error: 'no answer within 3 s'}, 'no answer within 3 s'],
  [{http: 502, error: null}, 'HTTP status 502'],
])('nginx that runs and does not answer its own page with 200 is a warning: %j', (over, why) => {
  const part = judged([seen(web({proxy: {unit: unit('nginx.service', 'active'), latencyMs: null, ...over}}))]);
  expect(codes(part)).toEqual(['WebProxySilent warning server1']);
  expect(part.findings[0]?.params).toEqual({why});
  expect(part.verdict).toMatchObject({level: 'warning', controllers: {server1: {level: 'warning'}}});
});

describe('a controller that cannot be reached', () => {
  const away = (listed: readonly string[], left: WebFacts = web()) => {
    const member = seen(galera(config, galeraStatus(config, listed)));
    const snapshot = emptySnapshot('test', now);
    const here = seen({user: 'root', root: true, rttMs: 1});
    const hosts = {
      ...snapshot.hosts,
      reach: {server1: here, server2: here, server3: lost('no answer')},
      mariadb: {server1: member, server2: member},
      web: {server1: seen(left), server2: seen(left), server3: lost('no answer')},
    };
    return judgeWeb({config, history: [], snapshot: {...snapshot, hosts}});
  };

  test('and that its peers confirm to be gone takes its web services with it: a warning', () => {
    const part = away(['server1', 'server2']);
    expect(codes(part)).toEqual(['WebControllerGone warning server3']);
    expect(part.verdict).toMatchObject({level: 'warning', controllers: {server3: {level: 'warning'}}});
  });

  test('keeps a service that works nowhere else at warning level, unless it is confirmed down', () => {
    const failing = web({services: {auth: service({http: 503, status: 'failed'}), jobs: service()}});
    expect(codes(away(['server1', 'server2'], failing))).toContain('WebServiceNowhere critical cluster');
    expect(codes(away(['server1', 'server2', 'server3'], failing))).toContain('WebServiceNowhere warning cluster');
  });

  test('and that its peers still work with is unknown, not gone', () => {
    const part = away(['server1', 'server2', 'server3']);
    expect(codes(part)).toEqual([]);
    expect(part.verdict).toMatchObject({level: 'unknown', controllers: {server3: {level: 'unknown'}}});
  });
});

test('a controller without web services does not affect the verdict', () => {
  const part = judgeWeb({
    config: configOf(3, {}, [{web: false}, {web: false}, {web: false}]),
    history: [],
    snapshot: emptySnapshot('test', now),
  });
  expect(part.verdict.level).toBe('none');
});

test('a failing alert channel is one finding for the cluster, and does not degrade the service', () => {
  const realtime = (...failing: string[]) => seen(web({services: {realtime: service({status: 'degraded', failing})}}));
  const {findings} = judged([realtime('alert-channel-1'), realtime('alert-channel-1', 'alert-channel-0', 'redis')]);
  expect(findings.map(({code, where, params}) => [code, where, params])).toEqual([
    ['WebServiceDegraded', 'server2', {name: 'realtime', checks: 'redis'}],
    ['AlertChannelFailing', 'cluster', {channels: '0, 1'}],
  ]);
});

describe("the cluster's own CA", () => {
  test('is reported once if a certificate lacks a name that users type, but not for the name of a controller', () => {
    const {certificate} = web();
    const lacking = seen(web({certificate: certificate && {...certificate, names: 'IP Address:10.0.0.1000'}}));
    expect(judged([]).findings).toEqual([]);
    expect(judged([lacking, lacking]).findings).toMatchObject([
      {code: 'WebCertificateLacksName', level: 'warning', params: {names: expect.stringMatching(/10\.0\.0\.100$/)}},
    ]);
  });

  test('has its fingerprint among the facts', () => {
    const reading = seen(web({caFingerprint: 'AB:CD'}));
    expect(JSON.stringify(judged([reading, reading, reading]))).toContain('"ca_sha256":"AB:CD"');
  });
});
