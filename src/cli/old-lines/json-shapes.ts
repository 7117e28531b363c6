// The output of the legacy `status_multihead.sh --format json`: one host, with each service as `running` or `stopped`.

import type {ClusterConfig} from '../../config/schema.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {Reading} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import type {Judgement} from '../../core/verdict.ts';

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
