// The table of `updates`. It is read from the controllers alone, however many nodes there are.

import {toHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import type {Instant} from '../../base/core/reading.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Table, TableValue} from '../../base/core/table.ts';
import {t} from '../../base/text/phrases.ts';
import {parseUpdateSummary, updateSummaryCommand} from '../../probes/host/read-updates.ts';
import {doubtAbout, type HostUpdates, updatesView} from '../../probes/host/updates-view.ts';
import type {WorkloadSource} from './slurm-client.ts';

export async function readUpdates({config, transport}: WorkloadSource, signal: AbortSignal): Promise<Table> {
  const results = await Promise.all(
    config.nodes.controllers.map(({hostname}) =>
      transport
        .connection(hostname)
        .reader.read(updateSummaryCommand, signal)
        .then(
          ({stdout}) => ({facts: parseUpdateSummary(stdout), error: undefined}),
          (thrown: unknown) => ({facts: undefined, error: toHpchaError(thrown, hostname)}),
        ),
    ),
  );
  const errors = results.flatMap(({error}) => error ?? []);
  if (errors.length === results.length) throw errors[0];
  const {groups, unreported} = updatesView(
    results.flatMap(({facts}) => facts ?? []),
    config,
  );
  const hosts = compressHostlist(unreported);
  const noReport = t('There is no recent report from {hosts}. A running host reports within minutes after setup.', {
    hosts,
  });
  return {
    columns: [
      {key: 'hosts', title: t('hosts')},
      {key: 'security', title: t('security')},
      {key: 'updates', title: t('all updates')},
      {key: 'since', title: t('pending since'), format: 'time'},
      {key: 'rebootFor', title: t('reboot for')},
      {key: 'note', title: t('note')},
      {key: 'packages', title: t('security packages')},
    ],
    rows: rowsOf(groups, Date.now()),
    problems: [...errors.map(({text}) => text), ...(hosts === '' ? [] : [noReport])],
  };
}

/** Each controller has its own group, so equal ones are merged here. */
function rowsOf(groups: readonly HostUpdates[], now: Instant): Table['rows'] {
  const likeness = (group: HostUpdates): string =>
    JSON.stringify([counts(group), group.rebootReasons, group.securityPackages, String(noteOn(group, now))]);
  const rows = [...Map.groupBy(groups, likeness).values()].flatMap((same) =>
    same.slice(0, 1).map((group): readonly TableValue[] => {
      const times = same.flatMap((each) => [each.securitySince, each.rebootSince]).filter((time) => time !== null);
      const since = times.length === 0 ? null : new Date(Math.min(...times)).toISOString();
      const hosts = compressHostlist(same.flatMap((each) => each.hosts).sort());
      return [hosts, ...counts(group), since, group.rebootReasons, noteOn(group, now), group.securityPackages];
    }),
  );
  return rows.toSorted(([a], [b]) => String(a).localeCompare(String(b)));
}

function counts({error, listsAt, securityUpdates, updates}: HostUpdates): readonly (number | null)[] {
  if (error !== null) return [null, null];
  return [listsAt === null && securityUpdates === 0 ? null : securityUpdates, updates];
}

function noteOn(group: HostUpdates, now: Instant): Text {
  const hasSource = group.listsAt !== null || group.securityUpdates > 0;
  return doubtAbout(group, now) ?? (hasSource ? '' : t('no security suite in the APT sources'));
}
