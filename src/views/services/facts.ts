// Formats the facts of a service: their order, titles, units and values.

import {formatAge, formatBytes, formatCount, formatDuration} from '../../base/core/quantity.ts';
import type {ServiceId} from '../../base/core/service.ts';
import {mapServices} from '../../base/core/service.ts';
import type {Cell} from '../../base/core/verdict.ts';
import {webServices} from '../../base/core/web/services.ts';
import {uiTextIfAny} from '../../base/text/console.ts';
import type {Style} from '../kit/style.ts';
import type {Tone} from '../kit/theme.ts';

export type FactDefinition = {
  readonly key: string;
  readonly unit: Unit;
  /** Also shown in a wide overview cell. Not for values that change constantly. */
  readonly brief?: true;
};

type Entry = string | readonly [string, Unit] | readonly [string, Unit, 'brief'];

const webLatencies: readonly Entry[] = webServices.map(({name}): Entry => [`${name}_ms`, 'ms']);

/**
 * Ordered by what an operator checks first: whether it works, whether it is complete, its lag, and its configuration.
 */
const order: Readonly<Partial<Record<ServiceId, readonly Entry[]>>> = {
  glusterfs: [
    'brick',
    'mount',
    'glusterd',
    'self_heal',
    ['heal_pending', 'count', 'brief'],
    ['split_brain', 'count'],
    ['peers_connected', 'count'],
    ['peers', 'count'],
    ['write_check_age_seconds', 'age'],
    'volume',
    'started',
    ['bricks_online', 'count'],
    ['bricks', 'count'],
    ['replica', 'count'],
    'brick_path',
    'mount_source',
    'op_version',
  ],
  mariadb: [
    'state',
    'cluster_status',
    ['cluster_size', 'count', 'brief'],
    'ready',
    'member',
    ['last_committed', 'count'],
    ['recv_queue', 'count', 'brief'],
    ['send_queue', 'count'],
    ['flow_control_percent', 'percent'],
    ['size', 'count'],
    ['wanted_size', 'count'],
    ['primary_members', 'count'],
    ['histories', 'count'],
    ['connections', 'count'],
    'unit',
    'process',
    'sql_error',
    ['grastate_seqno', 'count'],
    'safe_to_bootstrap',
    'arbitrator',
    'cluster_uuid',
    'version',
  ],
  redis: [
    'mode',
    'role',
    ['link', 'text', 'brief'],
    ['lagBytes', 'bytes'],
    ['connectedReplicas', 'count'],
    'sentinel',
    'sentinelMaster',
    ['sentinelsKnown', 'count'],
    'quorum',
    'clusterState',
    'master',
    ['goodReplicas', 'count'],
    ['sentinelsAnswering', 'count'],
    ['sentinelsRunning', 'count'],
    ['offset', 'count'],
    ['memoryUsedBytes', 'bytes'],
    ['memoryMaxBytes', 'bytes'],
    ['clients', 'count'],
    ['opsPerSecond', 'count'],
    'appendOnly',
    'unit',
    ['uptimeSeconds', 'seconds'],
    'version',
  ],
  slurm: [
    'slurmctld',
    'inControl',
    'answers',
    'slurmdbd',
    'munge',
    ['heartbeatIndex', 'count'],
    ['heartbeatAgeSeconds', 'age'],
    ['controllerTimeoutSeconds', 'seconds'],
    'leaseHolder',
    ['leaseSeconds', 'seconds'],
    ['nodesTotal', 'count'],
    ['nodesDown', 'count'],
    ['jobsRunning', 'count'],
    ['gpusUsed', 'count'],
    ['gpusTotal', 'count'],
    ['jobsPending', 'count'],
    'partitions',
    ['dbdQueue', 'count'],
    ['dbdQueueLimit', 'count'],
    'dbdAnswers',
    'stateDir',
    'stateDirType',
    'version',
    'configDigest',
    'mungeKeyDigest',
  ],
  keepalived: [
    'vip',
    'owners',
    ['ready', 'count'],
    'vrrpState',
    'vipOn',
    ['priority', 'count'],
    ['failingChecks', 'text', 'brief'],
    'maintenance',
    ['becameMaster10min', 'count'],
    ['sinceSeconds', 'seconds'],
    'unit',
    'mac',
    'neighbourMac',
    'neighbourState',
  ],
  web: [
    ...['auth', 'jobs', 'files', 'metrics', 'realtime', 'dashboard', 'monitoring', 'admin'],
    'nginx',
    ['certificate_days', 'count'],
    'certificate_until',
    'certificate_issuer',
    'version',
    ['nginx_ms', 'ms'],
    ...webLatencies,
  ],
  host: [
    ['load1', 'count'],
    ['cpus', 'count'],
    ['memory_available_percent', 'percent'],
    ['memory_total_bytes', 'bytes'],
    'disk_fullest',
    ['disk_fullest_percent', 'percent', 'brief'],
    ['clock_offset_ms', 'ms'],
    'time_synchronised',
    'failed_units',
    'pending_restarts',
    ['uptime_seconds', 'seconds'],
    'os',
    'kernel',
  ],
};

const factDefinitions = mapServices((id) => (order[id] ?? []).map(define));

function define(entry: Entry): FactDefinition {
  if (typeof entry === 'string') return {key: entry, unit: 'text'};
  const [key, unit, brief] = entry;
  return brief === 'brief' ? {key, unit, brief: true} : {key, unit};
}

/** Key suffixes that imply a unit, for facts without a definition. */
const endings: readonly (readonly [RegExp, Unit])[] = [
  [/_?bytes$/i, 'bytes'],
  [/_?percent$/i, 'percent'],
  [/(_ms|Ms)$/, 'ms'],
  [/_?age_?(seconds)?$/i, 'age'],
  [/_?seconds$/i, 'seconds'],
];

/** `second.memoryUsedBytes` (a controller's second Redis instance) has the unit of `memoryUsedBytes`. */
function unitOf(key: string, service: ServiceId): Unit {
  const plain = key.replace(/^second\./, '');
  const known = factDefinitions[service].find((definition) => definition.key === plain);
  return known?.unit ?? endings.find(([pattern]) => pattern.test(key))?.[1] ?? 'text';
}

/** The definitions for these keys: the known ones in their fixed order, then the rest in the given order. */
export function definitionsOf(service: ServiceId, keys: ReadonlySet<string>): readonly FactDefinition[] {
  const known = factDefinitions[service].filter((definition) => keys.has(definition.key));
  const named = new Set(known.map((definition) => definition.key));
  const others = [...keys].filter((key) => !named.has(key)).map((key) => ({key, unit: unitOf(key, service)}));
  return [...known, ...others];
}

/** Looks up `fact.redis.lag`, then `fact.lag`. Without a title, `lastCommitted` is shown as `last committed`. */
export function factTitle(service: ServiceId, key: string, style: Style): string {
  // The facts of a controller's second Redis instance have the same keys with this prefix.
  if (key.startsWith('second.')) return style.text('fact.second', {title: factTitle(service, key.slice(7), style)});
  return (
    uiTextIfAny(style.language, `fact.${service}.${key}`) ?? uiTextIfAny(style.language, `fact.${key}`) ?? asText(key)
  );
}

/** The unit is shown with the value, so a suffix that names it is removed. */
function asText(key: string): string {
  return key
    .replace(/(Bytes|_bytes|Percent|_percent|Seconds|_seconds|Ms|_ms)$/, '')
    .replace(/[_.]/g, ' ')
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase();
}

export type Fact = string | number | boolean | null;
export type Unit = 'text' | 'count' | 'bytes' | 'percent' | 'ms' | 'seconds' | 'age' | 'flag';

export type FactText = {readonly text: string; readonly tone: Tone};

/** Null and undefined mean that the fact does not apply, such as the lag of a master. They are shown as a dash. */
export function factValue(fact: Fact | undefined, unit: Unit, style: Style): FactText {
  if (fact === undefined) return {text: style.glyphs.dash, tone: 'dim'};
  if (fact === null) return {text: style.glyphs.dash, tone: 'dim'};
  if (typeof fact === 'boolean') return {text: style.text(fact ? 'fact-value.yes' : 'fact-value.no'), tone: 'plain'};
  if (typeof fact === 'string') return {text: textValue(fact, unit, style), tone: 'plain'};
  return {text: numberText(fact, unit), tone: 'plain'};
}

/** Seqnos have 64 bits and arrive as text. Their digits are grouped like those of any other count. */
function textValue(fact: string, unit: Unit, style: Style): string {
  if (fact === '') return style.glyphs.dash;
  return unit === 'count' && /^\d{4,}$/.test(fact) ? fact.replace(/\B(?=(\d{3})+(?!\d))/g, ' ') : fact;
}

function numberText(value: number, unit: Unit): string {
  switch (unit) {
    case 'bytes':
      return formatBytes(value);
    case 'percent':
      return `${formatCount(Math.round(value * 10) / 10)} %`;
    case 'ms':
      return `${formatCount(Math.round(value * 100) / 100)} ms`;
    case 'seconds':
      return formatDuration(value * 1000);
    case 'age':
      return formatAge(value * 1000);
    case 'count':
    case 'text':
    case 'flag':
      return formatCount(value);
  }
}

/** A few facts of one cell in one line, for the wide overview. */
export function factSummary(service: ServiceId, cell: Cell | undefined, style: Style): string {
  if (cell === undefined || cell.reading !== 'seen') return '';
  const {facts} = cell;
  return factDefinitions[service]
    .filter(({key, brief}) => brief === true && facts[key] !== undefined && facts[key] !== null && facts[key] !== '')
    .map(({key, unit}) => `${factTitle(service, key, style)} ${factValue(facts[key], unit, style).text}`)
    .join(`  `);
}
