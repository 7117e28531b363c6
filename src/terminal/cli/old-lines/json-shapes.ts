// The output of the legacy `status_multihead.sh --format json`: one host, with each service as `running` or `stopped`.

import type {UnitFacts} from '../../../base/core/facts/host.ts';
import type {Reading} from '../../../base/core/reading.ts';
import type {HostName} from '../../../base/core/service.ts';
import {isRunning} from '../../../base/core/service.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import type {Judgement} from '../../../base/core/verdict.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';

/** Describes `here`, the controller that this program runs on. If it runs elsewhere, the VIP owner is described. */
export function oldStatusJson(
  {judgement, snapshot}: {readonly judgement: Judgement; readonly snapshot: Snapshot},
  config: ClusterConfig,
  here: HostName | undefined,
): string {
  const {controllers} = config.nodes;
  const host = here ?? judgement.vip.owners[0] ?? controllers[0]?.hostname ?? '';
  const machine = readingOf(snapshot, 'host', host);
  const status = {
    hostname: host,
    ip: controllers.find(({hostname}) => hostname === host)?.ip_address ?? '',
    timestamp: isoSeconds(judgement.at),
    uptime: machine.kind === 'seen' ? uptimeText(machine.value.uptimeSeconds) : '',
    services: legacyServices(snapshot, host),
  };
  return JSON.stringify(status, null, 2);
}

/** A time as `date -u +%Y-%m-%dT%H:%M:%SZ` writes it. */
export function isoSeconds(at: number): string {
  return new Date(at).toISOString().replace(/\.\d+Z$/, 'Z');
}

/**
 * A unit that could not be queried is `unknown`. Legacy consumers compare with `running`, so they do not mistake it for
 * healthy.
 */
type UnitStatus = 'running' | 'stopped' | 'unknown';

/** The same result as `systemctl is-active --quiet`. */
export function unitWord(unit: UnitFacts | null | undefined): 'running' | 'stopped' {
  return isRunning(unit) ? 'running' : 'stopped';
}

function unitStatus<T>(reading: Reading<T>, unit: (value: T) => UnitFacts | null | undefined): UnitStatus {
  if (reading.kind === 'lost') return 'unknown';
  return reading.kind === 'seen' ? unitWord(unit(reading.value)) : 'stopped';
}

/** Uses the legacy unit names, each with the state of the unit that has replaced it. */
function legacyServices(snapshot: Snapshot, host: HostName): Readonly<Record<string, UnitStatus>> {
  const slurm = readingOf(snapshot, 'slurm', host);
  const web = readingOf(snapshot, 'web', host);
  return {
    glusterd: unitStatus(readingOf(snapshot, 'glusterfs', host), ({unit}) => unit),
    mariadb: unitStatus(readingOf(snapshot, 'mariadb', host), ({unit}) => unit),
    'redis-server': unitStatus(readingOf(snapshot, 'redis', host), ({instances}) => instances[0]?.unit),
    slurmctld: unitStatus(slurm, ({slurmctld}) => slurmctld),
    slurmdbd: unitStatus(slurm, ({slurmdbd}) => slurmdbd),
    keepalived: unitStatus(readingOf(snapshot, 'keepalived', host), ({unit}) => unit),
    nginx: unitStatus(web, ({proxy}) => proxy.unit),
    dashboard: unitStatus(web, ({services}) => services['dashboard']?.unit),
    auth_service: unitStatus(web, ({services}) => services['auth']?.unit),
    job_api: unitStatus(web, ({services}) => services['jobs']?.unit),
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
