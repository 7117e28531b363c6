// Checks, before any phase is planned, that every controller is reachable and runs a supported distribution with recent
// enough packages.

import {unsupportedVersions} from '../base/core/capabilities.ts';
import {type Distribution, distributionForHost, supportedTitles} from '../base/core/distribution.ts';
import type {SurveyFacts} from '../base/core/facts/survey.ts';
import type {Finding} from '../base/core/finding.ts';
import type {Text} from '../base/core/message.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import {readingOf, type Snapshot} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {distributionOn, surveyOf} from './platform.ts';

/**
 * Every controller must be reachable, because a cluster is never built around one that may be running. It must also
 * have a supported distribution that can provide its services.
 */
export function platformRefusals(
  snapshot: Snapshot,
  config: ClusterConfig,
  wanted: readonly ServiceId[],
): readonly Finding[] {
  return config.nodes.controllers.flatMap((controller) => {
    const host = controller.hostname;
    const survey = surveyOf(snapshot, host);
    if (survey === undefined) return [unreachableController(snapshot, host)];
    const distribution = distributionForHost(survey);
    if (distribution === undefined) return [unsupportedDistribution(host, survey)];
    return wanted
      .filter((service) => service !== 'host' && controller.services[service])
      .filter((service) => !(service === 'slurm' && config.slurm.prefix !== undefined))
      .flatMap((service) => outdatedPackages(host, distribution, service));
  });
}

/** A note for each compute node that this run skips. */
export function platformNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return config.nodes.compute_nodes
    .filter(({hostname}) => hostname in snapshot.hosts.survey && distributionOn(snapshot, hostname) === undefined)
    .map((node) => {
      const survey = surveyOf(snapshot, node.hostname);
      const why =
        survey === undefined
          ? probeFailureReason(snapshot, node.hostname)
          : t('it runs {os} {version}', {os: survey.os.id, version: survey.os.version});
      return {code: 'ComputeNodeSkipped', level: 'warning', where: node.hostname, service: 'slurm', params: {why}};
    });
}

function probeFailureReason(snapshot: Snapshot, host: HostName): Text {
  const reading = readingOf(snapshot, 'survey', host);
  return reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
}

export function unreachableController(snapshot: Snapshot, host: HostName): Finding {
  const params = {why: probeFailureReason(snapshot, host)};
  return {code: 'ControllerUnseen', level: 'critical', where: host, service: 'host', params, remedy: 'status'};
}

function unsupportedDistribution(host: HostName, survey: SurveyFacts): Finding {
  const params = {found: `${survey.os.id} ${survey.os.version}`, supported: supportedTitles.join(', ')};
  return {code: 'DistributionUnsupported', level: 'critical', where: host, service: 'host', params};
}

function outdatedPackages(host: HostName, distribution: Distribution, service: ServiceId): readonly Finding[] {
  return unsupportedVersions(distribution.versions)
    .map(({service, version}) => ({service, reason: t(versionRequirements[service], {version})}))
    .filter((lack) => lack.service === service)
    .map(({reason}) => {
      const params = {service, distribution: distribution.title, reason};
      return {code: 'DistributionLacks', level: 'critical', where: host, service, params};
    });
}

/** The reason why a version that `tooOld` reports is not sufficient. */
const versionRequirements = {
  mariadb:
    'MariaDB {version}; 10.5 or later with Galera 4 is required for separate monitoring privileges and safe bootstrap',
  redis: 'Redis {version}; 6.0 or later is required for ACLs',
  slurm: 'Slurm {version}; 20.11 or later is required, or your own installation under slurm.prefix',
} as const;
