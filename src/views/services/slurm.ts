// The Slurm page: controllers, failover, accounting, nodes, jobs and partitions.

import type {SlurmClusterFacts, SlurmFacts} from '../../base/core/facts/slurm.ts';
import {isSharedFileSystem} from '../../base/core/file-systems.ts';
import {formatAge, formatCount, formatDuration} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {trendOf} from '../../terminal/state/trend.ts';
import type {Line, Section} from '../kit/sections.ts';
import {type Fact, type FactText, factTitle} from './facts.ts';
import {measurementHistory, orDash, type SectionContext, sharedValue, text, unit, yesNo} from './figures.ts';
import {type HostRow, hostTableLines} from './host-table.ts';
import {
  type Dim,
  jobLines,
  nodeLines,
  partitionLines,
  type Titled,
  titledLines,
  unavailableNodeLines,
  usageLines,
  waitingLines,
} from './slurm-workload.ts';
import {bar, sparkline} from './sparkline.ts';

export function slurmSections(context: SectionContext): readonly Section[] {
  const {style, state} = context;
  const shared = sharedValue(state.snapshot?.shared.slurmCluster, context);
  const table = {...context, service: 'slurm', probe: 'slurm'} as const;
  const controllers: Section = {
    title: style.text('slurm.controllers'),
    lines: hostTableLines(table, controllerRows(context)),
  };
  const control: Section = {title: style.text('slurm.control'), lines: controlLines(context)};
  if (shared === null) return [controllers, control];
  const {value, note, stale} = shared;
  const dimmed: Dim = (cells) => (stale ? cells.map((one) => ({...one, tone: 'dim'})) : cells);
  return [
    controllers,
    control,
    {title: style.text('slurm.accounting'), note, lines: accountingLines(context, value)},
    {title: style.text('slurm.nodes-title'), note, lines: nodeLines(context, value, dimmed)},
    {title: style.text('slurm.bad-nodes'), note, lines: unavailableNodeLines(context, value, dimmed)},
    {title: style.text('slurm.jobs-title'), note, lines: jobLines(context, value, dimmed)},
    {title: style.text('slurm.usage-title'), note, lines: usageLines(context, value, dimmed)},
    {title: style.text('slurm.waiting-title'), note, lines: waitingLines(context, value, dimmed)},
    {title: style.text('slurm.partitions-title'), note, lines: partitionLines(context, value, dimmed)},
  ];
}

function controllerRows(context: SectionContext): readonly HostRow<'slurm'>[] {
  const {style, state} = context;
  const title = (key: string): string => factTitle('slurm', key, style);
  const row = (
    id: string,
    name: string,
    show: (facts: SlurmFacts, host: HostName) => FactText | null,
  ): HostRow<'slurm'> => ({id, title: name, show});
  const cells = state.judgement?.services.slurm.controllers;
  return [
    row('rank', style.text('slurm.rank'), ({conf}, host) => {
      const rank = conf === null ? -1 : conf.controllers.findIndex((name) => shortName(name) === host);
      if (rank < 0) return orDash(null, style);
      return text(rank === 0 ? style.text('slurm.primary') : style.text('slurm.backup', {rank}));
    }),
    row('slurmctld', title('slurmctld'), (facts) => unit(facts.slurmctld, style)),
    row('ping', style.text('slurm.ping'), ({lease}, host) => {
      // A standby under the lease has no slurmctld that could respond.
      if (lease?.supervisor?.role === 'standby') return orDash(null, style);
      const answers = cells?.[host]?.facts['answers'];
      return yesNo(typeof answers === 'boolean' ? answers : null, style, false);
    }),
    row('slurmdbd', title('slurmdbd'), (facts) => unit(facts.slurmdbd, style)),
    row('munge', title('munge'), (facts) => unit(facts.munge, style)),
    row('beat', style.text('slurm.beat'), ({heartbeat, heartbeatError, conf, lease}) => {
      if (lease !== undefined) return null;
      if (heartbeat === null)
        return heartbeatError === null ? orDash(null, style) : text(style.read(heartbeatError), 'warning');
      const by = conf?.controllers[heartbeat.index] ?? `#${heartbeat.index}`;
      return text(style.text('slurm.beat-by', {host: by, age: formatAge(heartbeat.ageSeconds * 1000)}));
    }),
    row('supervisor', style.text('slurm.supervisor'), ({lease}) => {
      if (lease === undefined) return null;
      const {role, problem} = lease.supervisor ?? {};
      return orDash(role, style, problem === null ? 'plain' : 'warning');
    }),
    row('vote', style.text('slurm.votes'), ({lease}, host) =>
      lease === undefined ? null : yesNo(lease.store?.votingHosts.includes(host) ?? false, style, false),
    ),
    row('generation', style.text('slurm.generation'), ({lease}) =>
      lease === undefined ? null : orDash(lease.store?.generations[0]?.name, style),
    ),
    row('state-dir', style.text('slurm.state-dir'), ({stateLocation, lease}) => {
      if (lease !== undefined) return null;
      const shared = isSharedFileSystem(stateLocation?.fstype);
      return orDash(stateLocation?.fstype, style, shared ? 'plain' : 'warning');
    }),
    row('munge-key', style.text('slurm.munge-key'), ({mungeKeyDigest}) => orDash(mungeKeyDigest?.slice(0, 8), style)),
    row('conf', style.text('slurm.conf-digest'), ({configDigest}) => orDash(configDigest?.slice(0, 8), style)),
    row('problems', style.text('service.findings'), ({problems}) =>
      problems.length === 0 ? null : text(problems.join('; '), 'warning'),
    ),
    row('version', title('version'), ({version}) => orDash(version, style)),
  ];
}

function controlLines(context: SectionContext): readonly Line[] {
  const {style, state} = context;
  const facts = state.judgement?.services.slurm.facts;
  if (facts === undefined) return [];
  const [age, timeout] = [numberOf(facts['heartbeatAgeSeconds']), numberOf(facts['controllerTimeoutSeconds'])];
  const holder = facts['inControl'];
  const isLeased = 'leaseHolder' in facts;
  const active: Titled = {
    id: 'holder',
    title: style.text(isLeased ? 'slurm.by-lease' : 'slurm.by-heartbeat'),
    value: typeof holder === 'string' ? text(holder, 'strong') : noActiveControllerText(context, age),
  };
  if (isLeased)
    return titledLines(context, [active, ...leaseRows(context, facts['leaseHolder'], numberOf(facts['leaseSeconds']))]);
  if (age === null || timeout === null) return titledLines(context, [active]);
  const left = Math.max(0, Math.round(timeout - age));
  const over = age > timeout;
  // A countdown that restarts with every heartbeat would flicker, so it is shown only once heartbeats are missing.
  const missing = age > timeout / 2;
  const params = {left, timeout, age: Math.round(age)};
  const sentence = over
    ? text(style.text('slurm.takeover-now', params), 'critical')
    : missing
      ? text(`${bar(left / timeout, 12, style)} ${style.text('slurm.takeover-in', params)}`, 'warning')
      : text(formatDuration(timeout * 1000), 'plain');
  return titledLines(context, [active, {id: 'takeover', title: style.text('slurm.takeover'), value: sentence}]);
}

function leaseRows({style}: SectionContext, holder: Fact | undefined, seconds: number | null): readonly Titled[] {
  const duration = seconds === null ? null : formatDuration(seconds * 1000);
  return [
    {
      id: 'lease',
      title: style.text('fact.slurm.leaseHolder'),
      value: orDash(typeof holder === 'string' ? holder : null, style),
    },
    {id: 'lease-duration', title: style.text('fact.slurm.leaseSeconds'), value: orDash(duration, style)},
  ];
}

/** Shows "none" only if a heartbeat was read or every slurmctld is known to be stopped. Otherwise it is unknown. */
function noActiveControllerText({style, state}: SectionContext, age: number | null): FactText {
  const cells = Object.values(state.judgement?.services.slurm.controllers ?? {});
  const mayBeActive = cells.some(({reading, level, facts}) =>
    reading === 'lost' ? level === 'unknown' : facts['slurmctld'] === 'active',
  );
  return age === null && mayBeActive
    ? text(style.text('level.unknown'), 'unknown')
    : text(style.text('service.none'), 'critical');
}

function accountingLines(context: SectionContext, {dbdAnswers, dbdQueue}: SlurmClusterFacts): readonly Line[] {
  const {style, state} = context;
  const limit = numberOf(state.judgement?.services.slurm.facts['dbdQueueLimit']);
  const {values} = measurementHistory(context, 'slurm', 'dbdQueue', 'cluster');
  const answers = dbdAnswers === null ? text(style.text('slurm.dbd-off'), 'dim') : yesNo(dbdAnswers, style, false);
  if (dbdQueue === null) {
    return titledLines(context, [
      {id: 'dbd', title: style.text('slurm.dbd'), value: answers},
      {id: 'queue', title: style.text('slurm.queue'), value: text(style.glyphs.level.unknown, 'unknown')},
    ]);
  }
  const number =
    limit === null
      ? formatCount(dbdQueue)
      : style.text('slurm.queue-of', {count: formatCount(dbdQueue), limit: formatCount(limit)});
  const history = values.some((value) => (value ?? 0) > 0)
    ? `  ${sparkline(values, Math.min(30, values.length), style)}`
    : '';
  const filled = limit === null ? 0 : dbdQueue / limit;
  const tone = filled > 0.75 ? 'critical' : filled > 0.25 ? 'warning' : 'plain';
  return titledLines(context, [
    {id: 'dbd', title: style.text('slurm.dbd'), value: answers},
    {id: 'queue', title: style.text('slurm.queue'), value: text(`${number}${history}`, tone)},
    ...(dbdQueue === 0 || limit === null
      ? []
      : [{id: 'full', title: style.text('slurm.full'), value: countdown(context, limit - dbdQueue)}]),
  ]);
}

/** The time until slurmctld starts to discard records (MaxDBDMsgs in slurm.conf), at the rate of the last minutes. */
function countdown(context: SectionContext, room: number): FactText {
  const {style} = context;
  const trend = trendOf(measurementHistory(context, 'slurm', 'dbdQueue', 'cluster').values);
  if (trend.kind !== 'rising') return text(style.text('slurm.full-never'), 'dim');
  const eta = formatDuration((Math.max(0, room) / trend.perSecond) * 1000);
  const rate = formatCount(Math.round(trend.perSecond * 10) / 10);
  return text(style.text('slurm.full-in', {eta, rate}), 'warning');
}

function numberOf(fact: Fact | undefined): number | null {
  return typeof fact === 'number' ? fact : null;
}
