// Says what can be said about any failure of a user check: its stage, where and for whom it does not occur, what has
// changed since the last success, and what the daemons logged.

import {concat, joinTexts, type Text} from '../../../base/core/message.ts';
import {compressHostlist} from '../../../base/core/slurm-hostlist.ts';
import type {HostChange, UserCheckName} from '../../../base/core/user-checks.ts';
import {t} from '../../../base/text/phrases.ts';
import type {Observed} from '../../cluster/service-hosts.ts';
import {type HostResult, hasPassedNow, placeOf, resultsOf} from './results.ts';

const maxShownChanges = 4;

/** The text is empty, or starts with a space. */
export function cluesOf(observed: Observed, name: UserCheckName, affected: readonly HostResult[]): Text {
  const stage = affected.find((each) => each.stage !== undefined)?.stage;
  const quoted = affected.find(({quote}) => quote !== undefined)?.quote;
  const sentences = [
    ...(stage === undefined ? [] : [t('Stage: {stage}.', {stage})]),
    ...contrasts(observed, name, affected),
    ...(name === 'store' || name === 'login' ? slowDisks(observed) : []),
    ...changeSentences(affected.flatMap(({changes = []}) => changes)),
    ...(quoted === undefined ? [] : [t('Log: "{line}"', {line: quoted})]),
  ];
  return joinTexts(sentences.map((sentence) => concat` ${sentence}`));
}

/** A success counts only if it is younger than the failure. The other controllers may not have tried since. */
export function passesElsewhere(observed: Observed, name: UserCheckName, affected: readonly HostResult[]) {
  const sinceSeconds = Math.max(
    ...affected.map(({ageSeconds, lastedSeconds = Infinity}) => ageSeconds + lastedSeconds),
  );
  return resultsOf(observed, name).filter(
    (each) => hasPassedNow(each) && each.usualMs === undefined && each.ageSeconds < sinceSeconds,
  );
}

function contrasts(observed: Observed, name: UserCheckName, affected: readonly HostResult[]): readonly Text[] {
  // Without a stage, the check runs on one controller only, or the result is of format 1.
  if (affected.every(({stage}) => stage === undefined)) return [];
  const places = passesElsewhere(observed, name, affected).map(placeOf).join(', ');
  const root = affected.flatMap(({worksForRoot}) => worksForRoot ?? []);
  return [
    ...(places === '' ? [] : [t('It works on {places}.', {places})]),
    ...(root.length === 0 ? [] : [root.includes(false) ? t('It fails for root too.') : t('It works for root.')]),
  ];
}

/** A write to the volume waits for its slowest brick. */
function slowDisks(observed: Observed): readonly Text[] {
  const [slowest, next] = resultsOf(observed, 'disks').toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));
  if (slowest?.ms === undefined || next?.ms === undefined || slowest.ms < Math.max(1000, 10 * next.ms)) return [];
  return [
    t('The disks of {host} take {ms} ms for a test write, and the others at most {others} ms.', {
      host: slowest.host,
      ms: slowest.ms,
      others: next.ms,
    }),
  ];
}

export function describeChange({item, before, after}: HostChange): Text {
  if (before === undefined)
    return t('{item} (new)', {item: item.startsWith('file') ? item : `${item} ${after ?? ''}`.trim()});
  if (after === undefined) return t('{item} (gone)', {item});
  // A file's value is its mode and owner, and then its size and time.
  const [was, is] = [before, after].map((value) => (item.startsWith('file') ? value.split(', ')[0] : value));
  return was === is ? t('{item} (modified)', {item}) : `${item} ${was} → ${is}`;
}

/** The same change on several hosts is named once. */
function changeSentences(changes: readonly HostChange[]): readonly Text[] {
  const byItem = [...Map.groupBy(changes, ({item}) => item).values()];
  const shown = Map.groupBy(byItem.slice(0, maxShownChanges), (same) =>
    compressHostlist([...new Set(same.map(({host}) => host))]),
  );
  const more = byItem.length - maxShownChanges;
  return [
    ...[...shown].map(([hosts, items]) => {
      const list = joinTexts(
        items.flatMap((same) => same.slice(0, 1).map(describeChange)),
        '; ',
      );
      return t('Changed on {hosts} since the last success: {list}.', {hosts, list});
    }),
    ...(more > 0 ? [t('status --all shows more changes ({more}).', {more})] : []),
  ];
}
