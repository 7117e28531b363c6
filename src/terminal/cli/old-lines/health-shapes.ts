// The output of the legacy `web_health_check.sh` with `--format json` and `--format compact`.

import type {Snapshot} from '../../../base/core/snapshot.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import type {WebService} from '../../../base/core/web/services.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {oldValues} from './aliases.ts';
import {isoSeconds, unitWord} from './json-shapes.ts';

type OldCheck = {
  readonly node: string;
  readonly service: string;
  readonly type: 'frontend' | 'backend';
  readonly port: number;
  readonly status: 'healthy' | 'unhealthy';
  /** 0 if there was no response. */
  readonly http_code: number;
  /** Seconds. */
  readonly response_time: number;
  readonly systemd_status: 'running' | 'stopped' | 'unknown';
  readonly message: string;
};

export function oldHealthJson(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): string {
  return JSON.stringify({timestamp: isoSeconds(snapshot.at), checks: legacyChecks(snapshot, config, wanted)}, null, 2);
}

/** `✓ server1 auth_service`, `✗ server2 auth_service: no answer`. */
export function compactHealth(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): string {
  return legacyChecks(snapshot, config, wanted)
    .map(({status, node, service, message}) =>
      status === 'healthy' ? `✓ ${node} ${service}` : `✗ ${node} ${service}: ${message}`,
    )
    .join('\n');
}

function legacyChecks(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): readonly OldCheck[] {
  const hosts = config.nodes.controllers.filter(({services}) => services.web).map(({hostname}) => hostname);
  return hosts.flatMap((host) => wanted.map((service) => legacyCheck(snapshot, host, service)));
}

function legacyCheck(snapshot: Snapshot, node: string, {name, port, kind}: WebService): OldCheck {
  const about = {node, service: oldName(name), type: kind === 'pages' ? 'frontend' : 'backend', port} as const;
  const none = {...about, status: 'unhealthy', http_code: 0, response_time: 0} as const;
  const reading = readingOf(snapshot, 'web', node);
  if (reading.kind === 'lost') return {...none, systemd_status: 'unknown', message: String(reading.error.what)};
  const facts = reading.kind === 'seen' ? reading.value.services[name] : undefined;
  if (facts === undefined) return {...none, systemd_status: 'stopped', message: 'not deployed'};
  const systemd_status = unitWord(facts.unit);
  if (facts.http === null) return {...none, systemd_status, message: String(facts.error ?? 'no answer')};
  const healthy = facts.http === 200 && (facts.status ?? 'ok') === 'ok';
  return {
    ...about,
    status: healthy ? 'healthy' : 'unhealthy',
    http_code: facts.http,
    response_time: (facts.latencyMs ?? 0) / 1000,
    systemd_status,
    message: healthy ? 'OK' : [facts.status ?? `HTTP ${facts.http}`, ...facts.failing].join(' '),
  };
}

/** The reverse lookup in the table of legacy names. The dashboard's name has not changed. */
function oldName(name: string): string {
  const names = Object.entries(oldValues['health']?.['--service'] ?? {});
  return names.find(([, today]) => today === name)?.[0] ?? name;
}
