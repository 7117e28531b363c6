// The JSON output of the legacy scripts keeps its field names and values.

import {describe, expect, it} from 'vitest';
import type {WebFacts, WebServiceFacts} from '../../../src/base/core/facts/web.ts';
import {webServices} from '../../../src/base/core/web/services.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {compactHealth, oldHealthJson} from '../../../src/terminal/cli/old-lines/health-shapes.ts';
import {oldStatusJson, uptimeText} from '../../../src/terminal/cli/old-lines/json-shapes.ts';
import {at, configOf, healthy, lost, seen, unit, unreachable, withHost} from '../../probes/support/readings.ts';

const config = configOf();
const serving: WebServiceFacts = {
  ...{unit: unit('hpcha-web@auth.service'), http: 200, latencyMs: 23, error: null},
  ...{status: 'ok', version: '1', failing: []},
};
const web = (over: Readonly<Record<string, WebServiceFacts>> = {}): WebFacts => ({
  services: {...Object.fromEntries(webServices.map(({name}) => [name, serving])), ...over},
  proxy: {unit: unit('nginx.service'), http: 200, latencyMs: 1, error: null},
  certificate: null,
});

describe('status --format json', () => {
  const shown = (snapshot: ReturnType<typeof healthy>, here?: string): unknown =>
    JSON.parse(oldStatusJson({judgement: judge({snapshot, config, history: []}), snapshot}, config, here));

  it('describes the local controller, or else the first', () => {
    const snapshot = withHost(healthy(config), 'web', {server2: seen(web())});
    expect(shown(snapshot, 'server2')).toEqual({
      hostname: 'server2',
      ip: '10.0.0.102',
      timestamp: new Date(at).toISOString().replace('.000', ''),
      uptime: expect.stringMatching(/^up \d+ /),
      services: {
        glusterd: 'running',
        mariadb: 'running',
        'redis-server': 'stopped',
        slurmctld: 'stopped',
        slurmdbd: 'stopped',
        keepalived: 'stopped',
        nginx: 'running',
        dashboard: 'running',
        auth_service: 'running',
        job_api: 'running',
      },
    });
    expect(shown(snapshot)).toMatchObject({hostname: 'server1', services: {nginx: 'stopped'}});
  });

  it('reports neither running nor stopped for an unreachable host', () => {
    const {services, uptime} = shown(unreachable(healthy(config), 'server1'), 'server1') as Record<string, object>;
    expect(uptime).toBe('');
    expect(services).toMatchObject({glusterd: 'unknown', mariadb: 'unknown'});
  });

  it.each([
    [30, 'up 0 minutes'],
    [60, 'up 1 minute'],
    [3600, 'up 1 hour'],
    [2 * 86_400 + 5 * 3600 + 23 * 60 + 59, 'up 2 days, 5 hours, 23 minutes'],
    [8 * 86_400, 'up 1 week, 1 day'],
  ])('says %i seconds as uptime -p does: %s', (seconds, text) => {
    expect(uptimeText(seconds)).toBe(text);
  });
});

describe('health --format', () => {
  const auth = webServices.filter(({name}) => name === 'auth');
  const silent: WebServiceFacts = {...serving, http: null, latencyMs: null, error: 'connection refused', status: null};
  const snapshot = withHost(healthy(config), 'web', {
    server1: seen(web()),
    server2: seen(web({auth: silent})),
    server3: lost('no route to host'),
  });

  it('json lists one check per service and controller', () => {
    const {timestamp, checks} = JSON.parse(oldHealthJson(snapshot, config, auth));
    expect(timestamp).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
    const about = {service: 'auth_service', type: 'backend', port: 5000};
    const none = {...about, status: 'unhealthy', http_code: 0, response_time: 0};
    expect(checks).toEqual([
      {
        ...{...about, node: 'server1', status: 'healthy', http_code: 200, response_time: 0.023},
        ...{systemd_status: 'running', message: 'OK'},
      },
      {...none, node: 'server2', systemd_status: 'running', message: 'connection refused'},
      {...none, node: 'server3', systemd_status: 'unknown', message: 'no route to host'},
    ]);
    expect(JSON.parse(oldHealthJson(snapshot, config, webServices)).checks).toHaveLength(24);
  });

  it('compact marks what is healthy', () => {
    expect(compactHealth(snapshot, config, auth).split('\n')).toEqual([
      '✓ server1 auth_service',
      '✗ server2 auth_service: connection refused',
      '✗ server3 auth_service: no route to host',
    ]);
  });
});
