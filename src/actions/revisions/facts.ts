// What a plan needs to know about the revisions of the configuration. It contains no value of a setting.

import type {AppliedRecord, Backlog} from '../../base/core/revisions.ts';
import type {HostName} from '../../base/core/service.ts';

export type RevisionFacts = {
  /** The number of the newest stored revision, or 0. */
  readonly current: number;
  /** Whether the configuration of the plan becomes the next revision. */
  readonly isNew: boolean;
  /** The hosts of that configuration, without those that the plan removes. */
  readonly hosts: readonly HostName[];
  readonly controllers: readonly HostName[];
  /** The names of the stored revisions, and the files on each controller that could be read. */
  readonly names: readonly string[];
  readonly namesOn: ReadonlyMap<HostName, readonly string[]>;
  /** Hosts that are being added. Their files may be those of another cluster. */
  readonly joining: readonly HostName[];
  readonly recordOn: ReadonlyMap<HostName, AppliedRecord>;
  readonly backlog: Backlog | undefined;
  /** The names of the settings that each recent revision changes, including the next one. */
  readonly settingsChangedBy: ReadonlyMap<number, readonly string[]>;
};

/** The revision that the plan applies. */
export function targetRevision({current, isNew}: RevisionFacts): number {
  return isNew ? current + 1 : current;
}

/** The settings that each later revision changes, up to that of the plan. Undefined for one that was not compared. */
export function changesSince(facts: RevisionFacts, applied: number): readonly (readonly string[] | undefined)[] {
  const length = targetRevision(facts) - applied;
  return Array.from({length}, (_, index) => facts.settingsChangedBy.get(applied + 1 + index));
}
