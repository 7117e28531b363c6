// Makes a plan install its packages from the offline bundle, after checking that the bundle fits the hosts and contains
// the packages.

import {debianArch} from '../base/core/distribution.ts';
import type {SurveyFacts} from '../base/core/facts/survey.ts';
import type {Finding} from '../base/core/finding.ts';
import type {Plan, PlanResult} from '../base/core/plan.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import {localVersions} from '../base/core/software.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {surveyOf} from './platform.ts';

/**
 * The bundle is only checked for hosts that lack a package, so a cluster can be started long after its bundle was
 * deleted.
 */
export function withOfflineBundle(plan: Plan, snapshot: Snapshot, {packages}: ClusterConfig): PlanResult {
  const folder = packages?.offline;
  if (folder === undefined) return {kind: 'plan', plan};
  const found = plan.steps.flatMap(({on, operation}) => {
    const survey = surveyOf(snapshot, on);
    return operation.kind === 'package' && survey !== undefined ? bundleBlockers(operation.names, survey, folder) : [];
  });
  const findings = [...new Map(found.map((each) => [JSON.stringify(each), each])).values()];
  if (packages?.offline_optional && findings[0]?.code === 'BundleUnreadable') {
    const note: Finding = {code: 'BundleNotUsed', level: 'warning', where: 'cluster', params: {folder}};
    return {kind: 'plan', plan: {...plan, notes: [note, ...plan.notes]}};
  }
  if (findings.length > 0) return {kind: 'refusal', findings};
  const steps = plan.steps.map((each) =>
    each.operation.kind === 'package' ? {...each, operation: {...each.operation, bundle: folder}} : each,
  );
  return {kind: 'plan', plan: {...plan, steps}};
}

function bundleBlockers(
  names: readonly string[],
  {packages, local, offered, os, architecture, bundle = {unreadable: '?'}}: SurveyFacts,
  folder: string,
): readonly Finding[] {
  const needed = names.filter((name) => packages[name] === undefined && !(name in localVersions(local)));
  if (needed.length === 0) return [];
  const release = `${os.id}-${os.version}`;
  const base = {level: 'critical', where: 'cluster'} as const;
  if ('unreadable' in bundle)
    return [{...base, code: 'BundleUnreadable', params: {folder, release, why: bundle.unreadable}}];
  const [made, wanted] = [`${bundle.system} ${bundle.architecture}`, `${release} ${debianArch(architecture)}`];
  if (made !== wanted) return [{...base, code: 'BundleOtherSystem', params: {folder, release, made, wanted}}];
  const lacking = needed.filter((name) => offered?.[name] === undefined);
  return lacking.length === 0
    ? []
    : [{...base, code: 'BundleLacks', params: {folder, release, names: lacking.join(' ')}}];
}
