// Judges before any phase whether the machines can be set up at all: reachable, a known system, nothing required lacking.

import {isController} from '../config/order.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../config/schema.ts';
import {type Capability, can, tooOld} from '../core/capabilities.ts';
import {type Distribution, debianArch, distributionOf, supportedTitles} from '../core/distribution.ts';
import type {SurveyFacts} from '../core/facts/host.ts';
import type {Finding} from '../core/finding.ts';
import {memoized} from '../core/many.ts';
import type {Text} from '../core/message.ts';
import type {Plan, PlanResult} from '../core/plan.ts';
import {seenValue} from '../core/reading.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';

/** What was found on a host; undefined where it could not be looked at. */
export function surveyOf(snapshot: Snapshot, host: HostName): SurveyFacts | undefined {
  return seenValue(readingOf(snapshot, 'survey', host));
}

/** The distribution's row for a host; undefined where the host was not seen or runs something else. */
export function distributionOn(snapshot: Snapshot, host: HostName): Distribution | undefined {
  const survey = surveyOf(snapshot, host);
  return survey === undefined ? undefined : rowOf(survey).row;
}

const rowOf = memoized((survey: SurveyFacts) => ({row: distributionOf(survey)}));

/** Whether all of these machines that were seen have, or will get, a version that can do that. */
export function allCan(snapshot: Snapshot, hosts: readonly HostName[], capability: Capability): boolean {
  return hosts.every((host) => {
    const versions = distributionOn(snapshot, host)?.versions;
    return versions === undefined || can(versions, capability);
  });
}

/**
 * Compute nodes that can be worked on now. One that is down must not stop the controllers' deployment (a large cluster
 * always has one); `platformNotes` names those that were left out.
 */
export function plannedComputeNodes(snapshot: Snapshot, config: ClusterConfig): readonly ComputeNodeConfig[] {
  return config.nodes.compute_nodes.filter((node) => distributionOn(snapshot, node.hostname) !== undefined);
}

/** Every machine once: controllers and the compute nodes that can be worked on now, in the order of the columns. */
export function plannedHosts(
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly (ControllerConfig | ComputeNodeConfig)[] {
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  return [...config.nodes.controllers, ...nodes];
}

/** Refusals: every controller must be seen (a cluster is never built around one that may be alive), known and sufficient. */
export function platformRefusals(
  snapshot: Snapshot,
  config: ClusterConfig,
  wanted: readonly ServiceId[],
): readonly Finding[] {
  return config.nodes.controllers.flatMap((controller) => {
    const host = controller.hostname;
    const survey = surveyOf(snapshot, host);
    if (survey === undefined) return [unseen(snapshot, host)];
    const distribution = distributionOf(survey);
    if (distribution === undefined) return [unsupported(host, survey)];
    return wanted
      .filter((service) => service !== 'host' && controller.services[service])
      .filter((service) => !(service === 'slurm' && config.slurm.prefix !== undefined))
      .flatMap((service) => lacking(host, distribution, service));
  });
}

/** Notes: compute nodes that are left out of this run. */
export function platformNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return config.nodes.compute_nodes
    .filter(({hostname}) => hostname in snapshot.hosts.survey && distributionOn(snapshot, hostname) === undefined)
    .map((node) => {
      const survey = surveyOf(snapshot, node.hostname);
      const why =
        survey === undefined
          ? lostReason(snapshot, node.hostname)
          : t('it runs {os} {version}', {os: survey.os.id, version: survey.os.version});
      return {code: 'ComputeNodeSkipped', level: 'warning', where: node.hostname, service: 'slurm', params: {why}};
    });
}

function lostReason(snapshot: Snapshot, host: HostName): Text {
  const reading = readingOf(snapshot, 'survey', host);
  return reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
}

function unseen(snapshot: Snapshot, host: HostName): Finding {
  const params = {why: lostReason(snapshot, host)};
  return {code: 'ControllerUnseen', level: 'critical', where: host, service: 'host', params, remedy: 'status'};
}

function unsupported(host: HostName, survey: SurveyFacts): Finding {
  const params = {found: `${survey.os.id} ${survey.os.version}`, supported: supportedTitles.join(', ')};
  return {code: 'DistributionUnsupported', level: 'critical', where: host, service: 'host', params};
}

function lacking(host: HostName, distribution: Distribution, service: ServiceId): readonly Finding[] {
  return tooOld(distribution.versions)
    .map(({service, version}) => ({service, reason: t(lacks[service], {version})}))
    .filter((lack) => lack.service === service)
    .map(({reason}) => {
      const params = {service, distribution: distribution.title, reason};
      return {code: 'DistributionLacks', level: 'critical', where: host, service, params};
    });
}

/** Of a file that the configuration names; `unreadableFiles` has refused the plan where there is none. */
export function siteText(snapshot: Snapshot, path: string): string {
  return snapshot.siteFiles?.[path]?.text ?? '';
}

export function unreadableFiles(snapshot: Snapshot, paths: readonly (string | undefined)[]): readonly Finding[] {
  return paths.flatMap((path): readonly Finding[] => {
    if (path === undefined || snapshot.siteFiles?.[path]?.text !== undefined) return [];
    return [
      {
        code: 'SiteFileUnreadable',
        level: 'critical',
        where: 'cluster',
        params: {path, why: snapshot.siteFiles?.[path]?.unreadable ?? '?'},
      },
    ];
  });
}

// A plan for machines without the Internet: its packages come from the bundle, which has to fit and to have them.

/** Machines that need no package say nothing against it: a cluster can be started long after its bundle is gone. */
export function fromBundle(plan: Plan, snapshot: Snapshot, {packages}: ClusterConfig): PlanResult {
  const folder = packages?.offline;
  if (folder === undefined) return {kind: 'plan', plan};
  const found = plan.steps.flatMap(({on, operation}) => {
    const survey = surveyOf(snapshot, on);
    return operation.kind === 'package' && survey !== undefined ? obstacle(operation.names, survey, folder) : [];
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

function obstacle(
  names: readonly string[],
  {packages, offered, os, architecture, bundle = {unreadable: '?'}}: SurveyFacts,
  folder: string,
): readonly Finding[] {
  const needed = names.filter((name) => packages[name] === undefined);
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

/** What a version lacks that `tooOld` names. */
const lacks = {
  mariadb:
    'MariaDB {version}; 10.5 or later with Galera 4 is required for separate monitoring privileges and safe bootstrap',
  redis: 'Redis {version}; 6.0 or later is required for ACLs',
  slurm: 'Slurm {version}; 20.11 or later is required, or your own installation under slurm.prefix',
} as const;
