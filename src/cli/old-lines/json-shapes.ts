// The JSON that `status_multihead.sh --format json` printed: one machine, its services as `running` or `stopped`.

import type {ClusterConfig} from '../../config/schema.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {Reading} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import type {Judgement} from '../../core/verdict.ts';
import type {WebService} from '../../core/web/services.ts';
import {oldValues} from './aliases.ts';

/** `here`: the controller that this program runs on, where it runs on one; otherwise whoever holds the virtual address is described. */
export function oldStatusJson(
  {judgement, snapshot}: {readonly judgement: Judgement; readonly snapshot: Snapshot},
  config: ClusterConfig,
  here: HostName | undefined,
): string {
  const {controllers} = config.nodes;
  const host = here ?? judgement.vip.owners[0] ?? controllers[0]?.hostname ?? '';
  const machine = readingOf(snapshot, 'host', host);
  const answer = {
    hostname: host,
    ip: controllers.find(({hostname}) => hostname === host)?.ip_address ?? '',
    timestamp: secondsOf(judgement.at),
    uptime: machine.kind === 'seen' ? uptimeText(machine.value.uptimeSeconds) : '',
    services: servicesOf(snapshot, host),
  };
  return JSON.stringify(answer, null, 2);
}

/** A time as `date -u +%Y-%m-%dT%H:%M:%SZ` writes it. */
export function secondsOf(at: number): string {
  return new Date(at).toISOString().replace(/\.\d+Z$/, 'Z');
}

/** What was not heard is neither: old readers compare with `running`. */
type UnitWord = 'running' | 'stopped' | 'unknown';

/** As `systemctl is-active --quiet` has it. */
export function unitWord(unit: UnitFacts | null | undefined): 'running' | 'stopped' {
  return isRunning(unit) ? 'running' : 'stopped';
}

function wordOf<T>(reading: Reading<T>, unit: (value: T) => UnitFacts | null | undefined): UnitWord {
  if (reading.kind === 'lost') return 'unknown';
  return reading.kind === 'seen' ? unitWord(unit(reading.value)) : 'stopped';
}

/** The names of the old units, each answered by what does its work today. */
function servicesOf(snapshot: Snapshot, host: HostName): Readonly<Record<string, UnitWord>> {
  const slurm = readingOf(snapshot, 'slurm', host);
  const web = readingOf(snapshot, 'web', host);
  return {
    glusterd: wordOf(readingOf(snapshot, 'glusterfs', host), ({unit}) => unit),
    mariadb: wordOf(readingOf(snapshot, 'mariadb', host), ({unit}) => unit),
    'redis-server': wordOf(readingOf(snapshot, 'redis', host), ({instances}) => instances[0]?.unit),
    slurmctld: wordOf(slurm, ({slurmctld}) => slurmctld),
    slurmdbd: wordOf(slurm, ({slurmdbd}) => slurmdbd),
    keepalived: wordOf(readingOf(snapshot, 'keepalived', host), ({unit}) => unit),
    nginx: wordOf(web, ({proxy}) => proxy.unit),
    dashboard: wordOf(web, ({services}) => services['dashboard']?.unit),
    auth_service: wordOf(web, ({services}) => services['auth']?.unit),
    job_api: wordOf(web, ({services}) => services['jobs']?.unit),
  };
}

const units = [
  ['year', 365 * 86_400],
  ['week', 7 * 86_400],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

/** As `uptime -p` of procps writes it: `up 2 days, 5 hours, 1 minute`. */
export function uptimeText(seconds: number): string {
  let left = seconds;
  const parts = units.flatMap(([name, size]) => {
    const count = Math.floor(left / size);
    left -= count * size;
    return count === 0 ? [] : [`${count} ${name}${count === 1 ? '' : 's'}`];
  });
  return `up ${parts.length === 0 ? '0 minutes' : parts.join(', ')}`;
}

// What `web_health_check.sh` printed: `--format json`, a check a service and controller; `--format compact`, a line each.

type OldCheck = {
  readonly node: string;
  readonly service: string;
  readonly type: 'frontend' | 'backend';
  readonly port: number;
  readonly status: 'healthy' | 'unhealthy';
  /** 0: no answer. */
  readonly http_code: number;
  /** Seconds. */
  readonly response_time: number;
  readonly systemd_status: 'running' | 'stopped' | 'unknown';
  readonly message: string;
};

export function oldHealthJson(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): string {
  return JSON.stringify({timestamp: secondsOf(snapshot.at), checks: checksOf(snapshot, config, wanted)}, null, 2);
}

/** `✓ server1 auth_service`, `✗ server2 auth_service: no answer`. */
export function compactHealth(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): string {
  return checksOf(snapshot, config, wanted)
    .map(({status, node, service, message}) =>
      status === 'healthy' ? `✓ ${node} ${service}` : `✗ ${node} ${service}: ${message}`,
    )
    .join('\n');
}

function checksOf(snapshot: Snapshot, config: ClusterConfig, wanted: readonly WebService[]): readonly OldCheck[] {
  const hosts = config.nodes.controllers.filter(({services}) => services.web).map(({hostname}) => hostname);
  return hosts.flatMap((host) => wanted.map((service) => checkOf(snapshot, host, service)));
}

function checkOf(snapshot: Snapshot, node: string, {name, port, kind}: WebService): OldCheck {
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

/** The other way round in the table of names; the dashboard has kept its own. */
function oldName(name: string): string {
  const names = Object.entries(oldValues['health']?.['--service'] ?? {});
  return names.find(([, today]) => today === name)?.[0] ?? name;
}
