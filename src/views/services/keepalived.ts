// The keepalived page: the VIP owner, the VRRP state and ARP entry of each controller, and recent state changes.

import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import {formatAge, formatClock} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {readingItem} from '../../terminal/state/reading-items.ts';
import type {Line, Section} from '../kit/sections.ts';
import {tableLines} from '../kit/table.ts';
import {type FactText, factTitle} from './facts.ts';
import {count, orDash, type SectionContext, text, unit} from './figures.ts';
import {type HostRow, hostTableLines} from './host-table.ts';

export function vipSections(context: SectionContext): readonly Section[] {
  const {style, state} = context;
  const table = {...context, service: 'keepalived', probe: 'keepalived'} as const;
  return [
    {title: `VIP ${state.summary.vip}`, lines: hostTableLines(table, daemonRows(context))},
    {title: style.text('vip.transitions'), lines: transitionLines(context)},
  ];
}

function daemonRows(context: SectionContext): readonly HostRow<'keepalived'>[] {
  const {style, state} = context;
  const title = (key: string): string => factTitle('keepalived', key, style);
  const row = (
    id: string,
    name: string,
    show: (facts: KeepalivedFacts, host: HostName) => FactText | null,
  ): HostRow<'keepalived'> => ({id, title: name, show});
  const cells = state.judgement?.services.keepalived.controllers;
  return [
    row('vip-on', title('vipOn'), ({vipOn}) => orDash(vipOn, style, 'strong')),
    row('vrrp', title('vrrpState'), ({vrrpState}) =>
      orDash(vrrpState, style, vrrpState === 'MASTER' || vrrpState === 'BACKUP' ? 'plain' : 'warning'),
    ),
    row('priority', title('priority'), (_facts, host) => {
      const priority = cells?.[host]?.facts['priority'];
      return count(typeof priority === 'number' ? priority : null, style);
    }),
    row('since', title('sinceSeconds'), ({lastTransitionAt, now}) =>
      lastTransitionAt === null ? null : text(formatAge(Math.max(0, now - lastTransitionAt))),
    ),
    row('unit', title('unit'), (facts) => unit(facts.unit, style)),
    row('maintenance', title('maintenance'), ({maintenance}) =>
      maintenance === null ? null : text(style.text('vip.maint-by', {...maintenance}), 'warning'),
    ),
    ...checkRows(context),
    row('mac', title('mac'), ({mac}) => orDash(mac, style)),
    row('believes', style.text('vip.believes'), (facts) => arpTargetText(context, facts)),
    row('neighbour', title('neighbourState'), ({neighbourState}) =>
      orDash(neighbourState, style, neighbourState === 'FAILED' ? 'warning' : 'plain'),
    ),
    row('became', title('becameMaster10min'), ({transitions10min}) => count(transitions10min, style)),
  ];
}

/** One row per health check. A controller with a failing check must not hold the VIP. */
function checkRows(context: SectionContext): readonly HostRow<'keepalived'>[] {
  const {style, state, hosts} = context;
  const {snapshot} = state;
  if (snapshot === null) return [];
  const names = hosts.flatMap((host) => {
    const reading = readingOf(snapshot, 'keepalived', host);
    return reading.kind === 'seen' ? Object.keys(reading.value.checks) : [];
  });
  return [...new Set(names)].sort().map(
    (name): HostRow<'keepalived'> => ({
      id: `check ${name}`,
      title: `${style.text('vip.checks')} ${name}`,
      show: ({checks}) => {
        const passing = checks[name];
        if (passing === undefined) return null;
        const level = passing ? 'ok' : 'warning';
        return text(`${style.glyphs.level[level]} ${style.text(`level.${level}`)}`, passing ? 'plain' : 'warning');
      },
    }),
  );
}

/**
 * Resolves the MAC address in a controller's ARP entry for the VIP to the controller that would receive its packets.
 */
function arpTargetText(context: SectionContext, {neighbourMac, vipOn}: KeepalivedFacts): FactText | null {
  const {style, state} = context;
  if (vipOn !== null) return text(style.text('gluster.self'), 'dim');
  if (neighbourMac === null) return text(style.text('vip.nobody-known'), 'dim');
  const {snapshot} = state;
  const owner =
    snapshot === null
      ? undefined
      : state.summary.controllers.find((host) => {
          const reading = readingOf(snapshot, 'keepalived', host);
          return reading.kind === 'seen' && reading.value.mac === neighbourMac;
        });
  const holds = owner !== undefined && state.judgement?.vip.owners.includes(owner) === true;
  if (owner === undefined) return text(`${style.text('vip.stranger')} ${neighbourMac}`, 'warning');
  return text(owner, holds ? 'plain' : 'warning');
}

/** Clock skew is rounded to this, because smaller differences are probe latency and would make the times jitter. */
const clockGrainMs = 5000;

/**
 * The state changes of all controllers, newest first. Times are corrected for each controller's clock skew. With `aged`
 * set to false the age column is omitted, so that the table does not change with time.
 */
export function transitionLines(context: SectionContext, aged = true): readonly Line[] {
  const {style, state, hosts} = context;
  const {snapshot} = state;
  if (snapshot === null) return [];
  const all = hosts.flatMap((host) => {
    const reading = readingOf(snapshot, 'keepalived', host);
    if (reading.kind !== 'seen') return [];
    const {now, transitions} = reading.value;
    const skew = Math.round((reading.at - now) / clockGrainMs) * clockGrainMs;
    return transitions.map(({at, state: became}) => ({host, became, at: at + skew}));
  });
  const sorted = [...all].sort((a, b) => b.at - a.at).slice(0, 12);
  const columns = [
    {title: style.text('vip.when')},
    ...(aged ? [{title: style.text('vip.ago'), align: 'right' as const}] : []),
    {title: style.text('slurm.node')},
    {title: style.text('vip.became')},
  ];
  const rows = sorted.map(({host, became, at}) => ({
    key: readingItem('keepalived', host, `change ${at}`),
    cells: [
      {text: formatClock(at, state.zoneOffsetMinutes), tone: 'dim' as const},
      ...(aged ? [{text: formatAge(Math.max(0, state.now - at)), tone: 'dim' as const}] : []),
      {text: host, tone: 'strong' as const},
      {text: became, tone: became === 'FAULT' ? ('warning' as const) : ('plain' as const)},
    ],
  }));
  return rows.length === 0 ? [] : tableLines(columns, rows, style);
}
