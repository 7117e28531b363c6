// Where the hosts keep the revisions of the configuration, and the two small records about them. Neither record
// contains a value of the configuration, so every account may read them.

import type {HostName} from './service.ts';
import {compressHostlist, expandHostlist} from './slurm-hostlist.ts';

/** On the controllers, for root only. It has one file per revision. */
export const revisionsDirectory = '/etc/hpcha/revisions';
/** On every host: the last revision that was applied to it completely. */
export const appliedRevisionFile = '/var/lib/hpcha/applied-revision';
/** On the controllers: the current revision, and the hosts that do not have it. */
export const backlogFile = '/var/lib/hpcha/backlog';

/** A plan refers to the content of a revision as to a secret, with this prefix and the name of its file. */
export const revisionSecretPrefix = 'revision.';
export const newRevisionSecret = `${revisionSecretPrefix}new`;

export type AppliedRecord = {readonly revision: number; readonly build: string};

export function appliedRecordText({revision, build}: AppliedRecord): string {
  return `version 1\napplied ${revision} ${build}\n`;
}

export function parseAppliedRecord(text: string): AppliedRecord | undefined {
  const [, revision, build] = /^version 1\napplied (\d{1,9}) (\w+)$/m.exec(text) ?? [];
  return build === undefined ? undefined : {revision: Number(revision), build};
}

/**
 * `held`: the host was down. It does not serve until it has caught up, which needs no operator. `skipped`: the run left
 * it out, or applied only some phases. `unfinished`: the run is in progress, or has failed.
 */
const backlogReasons = ['held', 'skipped', 'unfinished'] as const;
export type BacklogReason = (typeof backlogReasons)[number];

export type BacklogEntry = {
  readonly reason: BacklogReason;
  readonly hosts: readonly HostName[];
  /** 0 if the hosts have no revision yet. */
  readonly applied: number;
  /** The names of the first settings that they lack. */
  readonly settings: readonly string[];
};

export type Backlog = {readonly revision: number; readonly entries: readonly BacklogEntry[]};

export function backlogText({revision, entries}: Backlog): string {
  const lines = entries.map(({reason, hosts, applied, settings}) =>
    [reason, compressHostlist(hosts), applied, ...settings.map((key) => key.replaceAll(/\s/g, '_'))].join(' '),
  );
  return ['version 1', `revision ${revision}`, ...lines, ''].join('\n');
}

/** A controller that was down has an older backlog, or one with hosts that have caught up since. */
export function newestBacklog(backlogs: readonly Backlog[]): Backlog | undefined {
  const size = ({entries}: Backlog): number => entries.reduce((sum, {hosts}) => sum + hosts.length, 0);
  return backlogs.toSorted((a, b) => b.revision - a.revision || size(a) - size(b))[0];
}

/** Returns undefined for a missing file, and for one of another version. */
export function parseBacklog(text: string): Backlog | undefined {
  const revision = /^version 1\nrevision (\d{1,9})$/m.exec(text)?.[1];
  if (revision === undefined) return undefined;
  const entries = text.split('\n').flatMap((line) => {
    const [word, hosts = '', applied = '', ...settings] = line.split(' ');
    const reason = backlogReasons.find((each) => each === word);
    if (reason === undefined || !/^\d{1,9}$/.test(applied)) return [];
    return {reason, hosts: expandHostlist(hosts), applied: Number(applied), settings};
  });
  return {revision: Number(revision), entries};
}
