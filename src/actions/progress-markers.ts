// Marker files on the hosts record how far an operation of several runs (upgrade, restore --all, rotate) has got. The
// next run is planned from them, so the operation can resume after any failure.

import type {Argv} from '../base/core/argv.ts';
import {script} from '../base/core/argv.ts';
import type {Finding} from '../base/core/finding.ts';
import type {Operation} from '../base/core/operation.ts';
import type {HostName} from '../base/core/service.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import {inProgressDirectory} from '../base/core/written-files.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {exitsZero} from './command-operations.ts';
import {criticalFinding} from './common-findings.ts';
import type {PlanFragment} from './plan-fragment.ts';
import {stageFragment} from './plan-fragment.ts';
import {surveyOf} from './platform.ts';

/** Runs the command unless the host has this marker, and creates the marker when the command has succeeded. */
export function runOnce(marker: string, argv: Argv = ['true']): Operation {
  const path = `${inProgressDirectory}/${marker}`;
  const runAndMark = 'mark=$1; shift; "$@" && mkdir -p "${mark%/*}" && : >"$mark" && sync -f "$mark"';
  return {
    kind: 'exec',
    argv: script('hpcha-once', runAndMark, path, ...argv),
    unless: exitsZero(['test', '-e', path]),
    tells: true,
  };
}

export function progressMarkers(snapshot: Snapshot, host: HostName): readonly string[] {
  return surveyOf(snapshot, host)?.underWay ?? [];
}

export function removeProgressMarkers(hosts: readonly HostName[]): PlanFragment {
  const operation: Operation = {
    kind: 'exec',
    argv: ['rm', '-r', inProgressDirectory],
    unless: exitsZero(['test', '!', '-e', inProgressDirectory]),
  };
  return stageFragment(
    'finished',
    t('remove the progress markers'),
    hosts.map((on) => ({on, title: t('remove the progress markers'), operation})),
  );
}

const rotationPrefix = 'rotate_';

export function rotationMarker(secret: string): string {
  return `${rotationPrefix}${secret}`;
}

/**
 * Refuses while another upgrade, restore or rotation is unfinished. `own` is the marker of the calling operation, such
 * as `upgrade`, `upgrade+to_trixie+empty-queue` or `restore+all`. A marker spells the command that resumes the operation.
 */
export function unfinishedWorkBlockers(snapshot: Snapshot, config: ClusterConfig, own = ''): readonly Finding[] {
  const markers = config.nodes.controllers.flatMap(({hostname}) => progressMarkers(snapshot, hostname));
  const work = markers.find((each) => /^(upgrade|restore)(\+|$)/.test(each) && each !== own);
  if (work !== undefined)
    return [criticalFinding('WorkUnfinished', {command: work.replaceAll('+', ' --').replace('_', ' ')})];
  const secret = markers.find((each) => each.startsWith(rotationPrefix))?.slice(rotationPrefix.length);
  // A rotation needs running services, so it must remain possible to start them.
  return secret === undefined ? [] : [{...criticalFinding('RotationUnfinished', {secret}), overridable: true}];
}
