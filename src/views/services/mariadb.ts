// The MariaDB Galera page: each member's view of the cluster, its replication progress, and how it would rejoin.

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import {formatCount} from '../../base/core/quantity.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {type ForecastHost, forecastReturn, type ReturnForecast} from '../../engine/cluster/galera-forecast.ts';
import {committedSeqno, highestSeqno} from '../../engine/cluster/galera-seqno.ts';
import type {Section} from '../kit/sections.ts';
import type {Style} from '../kit/style.ts';
import {type FactText, factTitle} from './facts.ts';
import {
  count,
  measurementHistory,
  nameOfAddress,
  orDash,
  rateText,
  type SectionContext,
  text,
  unit,
  withHistory,
  yesNo,
} from './figures.ts';
import {type HostRow, hostTableLines} from './host-table.ts';

export function galeraSections(context: SectionContext): readonly Section[] {
  const {style} = context;
  const table = {...context, service: 'mariadb', probe: 'mariadb'} as const;
  return [
    {title: style.text('galera.members'), lines: hostTableLines(table, [...groupRows(context), ...flowRows(context)])},
    {title: style.text('galera.return'), lines: hostTableLines(table, rejoinRows(context), {state: false})},
  ];
}

/** Each member's view of the cluster. Differences between the columns indicate a split. */
function groupRows(context: SectionContext): readonly HostRow<'mariadb'>[] {
  const {style} = context;
  const title = (key: string): string => factTitle('mariadb', key, style);
  return [
    row('component', title('cluster_status'), ({status}) => {
      const component = status?.['wsrep_cluster_status'];
      return orDash(component, style, component === 'Primary' ? 'plain' : 'critical');
    }),
    row('size', title('cluster_size'), ({status}) => orDash(status?.['wsrep_cluster_size'], style)),
    row('sees', style.text('galera.sees'), ({status}) => orDash(visibleMembers(context, status), style)),
    row('uuid', title('cluster_uuid'), ({status}) => orDash(status?.['wsrep_cluster_state_uuid']?.slice(0, 8), style)),
    row('view', style.text('galera.view'), ({status}) => orDash(status?.['wsrep_cluster_conf_id'], style)),
    row('committed', title('last_committed'), ({status}) => grouped(status?.['wsrep_last_committed'], style)),
    row('behind', style.text('galera.behind'), ({status}) => commitsBehind(context, committedSeqno(status))),
  ];
}

function flowRows(context: SectionContext): readonly HostRow<'mariadb'>[] {
  const {style} = context;
  const title = (key: string): string => factTitle('mariadb', key, style);
  return [
    row('rate', style.text('galera.rate'), (_facts, host, room) => {
      const {values, newest} = measurementHistory(context, 'mariadb', 'last_committed', host);
      return newest === null
        ? text(style.text('service.not-measured'), 'dim')
        : withHistory(values, rateText(newest, style), style, room);
    }),
    row('flow', title('flow_control_percent'), (_facts, host, room) => {
      const {values, newest} = measurementHistory(context, 'mariadb', 'flow_control_percent', host);
      if (newest === null) return text(style.text('service.not-measured'), 'dim');
      const shown = withHistory(values, `${formatCount(newest)} %`, style, room);
      return {...shown, tone: newest >= 10 ? 'warning' : 'plain'};
    }),
    row('recv', style.text('galera.recv'), ({status}) => queue(status, 'recv', style)),
    row('send', style.text('galera.send'), ({status}) => queue(status, 'send', style)),
    row('ready', title('ready'), ({status}) =>
      status === null ? null : yesNo(status['wsrep_ready'] === 'ON', style, false),
    ),
    row('connections', title('connections'), ({status}) => orDash(status?.['Threads_connected'], style)),
    row('unit', title('unit'), (facts) => unit(facts.unit, style)),
    row('sql', title('sql_error'), ({sqlError}) => (sqlError === null ? null : text(style.read(sqlError), 'warning'))),
    row('version', title('version'), ({variables}) => orDash(variables?.['version']?.split('-')[0], style)),
  ];
}

/** Whether each member would rejoin by IST or SST, and the values in its grastate.dat that decide a bootstrap. */
function rejoinRows(context: SectionContext): readonly HostRow<'mariadb'>[] {
  const {style} = context;
  const all = forecastHosts(context);
  const forecast = (host: HostName): ReturnForecast => {
    const subject = all.find((one) => one.host === host);
    return subject === undefined ? {kind: 'unknown'} : forecastReturn(subject, all);
  };
  return [
    row('how', style.text('galera.how'), (_facts, host) => forecastText(forecast(host), style)),
    row('donors', style.text('galera.donors'), (_facts, host) => {
      const expected = forecast(host);
      return expected.kind === 'ist' ? text(expected.donors.join(' ')) : null;
    }),
    row('seqno', factTitle('mariadb', 'grastate_seqno', style), ({grastate}) => {
      if (grastate === null || grastate === 'malformed') return orDash(grastate, style, 'warning');
      return grouped(grastate.seqno.toString(), style);
    }),
    row('safe', factTitle('mariadb', 'safe_to_bootstrap', style), ({grastate}) =>
      typeof grastate === 'object' && grastate !== null && grastate.safeToBootstrap !== null
        ? yesNo(grastate.safeToBootstrap, style)
        : null,
    ),
  ];
}

function row(id: string, title: string, show: HostRow<'mariadb'>['show']): HostRow<'mariadb'> {
  return {id, title, show};
}

function grouped(seqno: string | undefined, style: Style): FactText {
  return orDash(seqno?.replace(/\B(?=(\d{3})+(?!\d))/g, ' '), style);
}

/** `server1 server2 +1`. An entry without an address is an arbitrator. */
function visibleMembers(context: SectionContext, status: GaleraFacts['status']): string | null {
  const listed = status?.['wsrep_incoming_addresses'];
  if (listed === undefined) return null;
  const addresses = listed.split(',').map((entry) => entry.trim().replace(/:\d+$/, ''));
  const names = addresses
    .filter((entry) => entry !== '' && entry !== 'AUTO')
    .map((entry) => nameOfAddress(context, entry));
  const shown = withoutCommonPrefix(names.sort(), context.state.summary.controllers);
  const nameless = addresses.length - names.length;
  return nameless > 0 ? `${shown} +${nameless}` : shown;
}

/** Shortens `server1 server2 server3` to `1 2 3` if all controller names differ only in their number. */
function withoutCommonPrefix(names: readonly string[], hosts: readonly HostName[]): string {
  const [first = ''] = hosts;
  const stem = first.replace(/\d+$/, '');
  const alike =
    stem !== '' &&
    hosts.length > 1 &&
    hosts.every((host) => host.startsWith(stem) && /^\d+$/.test(host.slice(stem.length)));
  return names.map((name) => (alike && name.startsWith(stem) ? name.slice(stem.length) : name)).join(' ');
}

/** The number of commits by which this member trails the most advanced one that was read. */
function commitsBehind({state, style}: SectionContext, committed: bigint | undefined): FactText {
  const {snapshot} = state;
  if (committed === undefined || snapshot === null) return orDash(null, style);
  const servers = state.summary.controllers.flatMap((host) => {
    const reading = readingOf(snapshot, 'mariadb', host);
    return reading.kind === 'seen' ? [{facts: reading.value}] : [];
  });
  const missing = highestSeqno(servers) - committed;
  return missing <= 0n ? text('0') : text(formatCount(Number(missing)));
}

function queue(status: GaleraFacts['status'], which: 'recv' | 'send', style: Style): FactText {
  const now = status?.[`wsrep_local_${which}_queue`];
  const average = Number(status?.[`wsrep_local_${which}_queue_avg`]);
  if (now === undefined) return orDash(null, style);
  const shown = count(Number(now), style);
  return Number.isFinite(average) ? text(`${shown.text} (${average.toFixed(2)})`) : shown;
}

function forecastHosts({state}: SectionContext): readonly ForecastHost[] {
  const {snapshot} = state;
  if (snapshot === null) return [];
  return state.summary.controllers.flatMap((host): readonly ForecastHost[] => {
    const reading = readingOf(snapshot, 'mariadb', host);
    if (reading.kind === 'seen') return [{host, facts: reading.value, now: true}];
    const last = reading.kind === 'lost' ? reading.last : undefined;
    return last === undefined ? [] : [{host, facts: last.value, now: false}];
  });
}

function forecastText(forecast: ReturnForecast, style: Style): FactText {
  switch (forecast.kind) {
    case 'member':
      return text(style.text('galera.kept', {count: formatCount(Number(forecast.kept))}));
    case 'ist':
      return text(style.text('galera.ist', {count: formatCount(Number(forecast.missed))}), 'ok');
    case 'sst':
      return text(style.text(`galera.sst-${forecast.why}`), 'warning');
    case 'transfer':
      return text(style.text('galera.transferring'), 'warning');
    case 'unknown':
      return text(style.text('galera.return-unknown'), 'unknown');
  }
}
