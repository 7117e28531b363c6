// Marker files on the hosts record how far an operation of several runs (upgrade, restore --all) has got. The next run
// is planned from them, so the operation can resume after any failure.

import type {ClusterConfig} from '../config/schema.ts';
import type {Argv} from '../core/argv.ts';
import {script} from '../core/argv.ts';
import type {Finding} from '../core/finding.ts';
import type {Operation} from '../core/operation.ts';
import type {HostName} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {underWayFolder} from '../core/written-files.ts';
import {t} from '../text/phrases.ts';
import {succeeds} from './command-operations.ts';
import {objection} from './common-findings.ts';
import type {Part} from './compose.ts';
import {part} from './compose.ts';
import {surveyOf} from './platform.ts';

/** Runs the command unless the machine has that mark, which it leaves when the command has ended well. */
export function once(mark: string, argv: Argv = ['true']): Operation {
  const path = `${underWayFolder}/${mark}`;
  const marking = 'mark=$1; shift; "$@" && mkdir -p "${mark%/*}" && : >"$mark" && sync -f "$mark"';
  return {
    kind: 'exec',
    argv: script('hpcha-once', marking, path, ...argv),
    unless: succeeds(['test', '-e', path]),
    tells: true,
  };
}

export function marksOn(snapshot: Snapshot, host: HostName): readonly string[] {
  return surveyOf(snapshot, host)?.underWay ?? [];
}

export function marksCleared(hosts: readonly HostName[]): Part {
  const operation: Operation = {
    kind: 'exec',
    argv: ['rm', '-r', underWayFolder],
    unless: succeeds(['test', '!', '-e', underWayFolder]),
  };
  return part(
    'finished',
    t('remove the progress markers'),
    hosts.map((on) => ({on, title: t('remove the progress markers'), operation})),
  );
}

/** Against everything but `own`, the mark of that work itself: `upgrade`, `upgrade+to_trixie+empty-queue`, `restore+all`. */
export function unfinished(snapshot: Snapshot, config: ClusterConfig, own = ''): readonly Finding[] {
  const mark = config.nodes.controllers
    .flatMap(({hostname}) => marksOn(snapshot, hostname))
    .find((each) => /^(upgrade|restore)(\+|$)/.test(each) && each !== own);
  return mark === undefined
    ? []
    : [objection('WorkUnfinished', {command: mark.replaceAll('+', ' --').replace('_', ' ')})];
}
