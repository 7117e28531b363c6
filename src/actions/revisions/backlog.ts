// Decides which hosts lack settings of the revision that a plan applies, and why.

import type {Backlog, BacklogEntry, BacklogReason} from '../../base/core/revisions.ts';
import type {HostName} from '../../base/core/service.ts';
import {changesSince, type RevisionFacts, targetRevision} from './facts.ts';

const namedSettings = 6;

/** `covered` hosts get the whole revision from this plan. `down` hosts were probed and did not respond. */
export type Reach = {readonly covered: ReadonlySet<HostName>; readonly down: ReadonlySet<HostName>};

/** The backlog while the run is in progress. */
export function backlogAtStart(facts: RevisionFacts, {covered, down}: Reach): Backlog {
  const earlier = new Map(facts.backlog?.entries.flatMap((entry) => entry.hosts.map((host) => [host, entry])));
  const appliedOn = (host: HostName): number => {
    const record = facts.recordOn.get(host);
    if (record !== undefined || covered.has(host)) return record?.revision ?? 0;
    return earlier.get(host)?.applied ?? facts.backlog?.revision ?? 0;
  };
  // Only a controller that has the whole revision applies it to others.
  const hasSource = facts.controllers.some(
    (host) => covered.has(host) || facts.recordOn.get(host)?.revision === targetRevision(facts),
  );
  const reasonFor = (host: HostName, applied: number): BacklogReason => {
    const before = earlier.get(host)?.reason;
    if (before === 'held') return 'held';
    if (covered.has(host)) return 'unfinished';
    // A host without a revision cannot catch up, because it has never been prepared for that.
    return down.has(host) && applied > 0 && hasSource ? 'held' : (before ?? 'skipped');
  };
  const states = facts.hosts.map((host) => ({
    host,
    applied: appliedOn(host),
    reason: reasonFor(host, appliedOn(host)),
  }));
  // A held controller has a line of its own, because its shell script does not expand host lists.
  const groupOf = ({host, applied, reason}: (typeof states)[number]): string =>
    `${reason} ${applied} ${reason === 'held' && facts.controllers.includes(host) ? host : ''}`;
  const entries = [...Map.groupBy(states, groupOf).values()].flatMap((same) =>
    same.slice(0, 1).flatMap(({applied, reason}) => {
      const settings = settingsSince(facts, applied);
      return settings === undefined ? [] : {reason, applied, settings, hosts: same.map(({host}) => host)};
    }),
  );
  return {revision: targetRevision(facts), entries};
}

/** Undefined if no later revision has changed a setting. One that was changed back counts, as a run may have failed. */
function settingsSince(facts: RevisionFacts, applied: number): readonly string[] | undefined {
  if (applied === 0) return [];
  const changes = changesSince(facts, applied);
  if (changes.every((names) => names?.length === 0)) return undefined;
  const names = [...new Set(changes.flatMap((each) => each ?? []))];
  return names.length > namedSettings ? [...names.slice(0, namedSettings), '…'] : names;
}

export function withOnlyHosts({revision, entries}: Backlog, keeps: (host: HostName) => boolean): Backlog {
  const narrowed = entries.map((entry): BacklogEntry => ({...entry, hosts: entry.hosts.filter(keeps)}));
  return {revision, entries: narrowed.filter(({hosts}) => hosts.length > 0)};
}
