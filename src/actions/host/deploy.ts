// Phase 0 prepares every host for the services: packages, /etc/hosts, time, firewall, limits, and directories for logs
// and state.

import {maxConcurrentHosts} from '../../base/core/concurrency.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {word} from '../../base/text/cells.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {packageStep} from '../package-step.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {distributionOn, plannedHosts, surveyOf} from '../platform.ts';
import {catchUpSteps} from '../revisions/deploy-catch-up.ts';
import {accountStep, accountsBeforePackages} from '../slurm/deploy-accounts.ts';
import {mungeHosts} from '../slurm/deploy-munge.ts';
import {localPackageFindings, localSourceSteps} from '../software/local-packages.ts';
import {step} from '../step.ts';
import {updateReportSteps} from '../upgrade/deploy-update-report.ts';
import {automaticUpdateSteps} from './deploy-automatic-updates.ts';
import {directorySteps, logSteps} from './deploy-directories.ts';
import {firewallSteps} from './deploy-firewall.ts';
import {hostsFileSteps} from './deploy-hosts-file.ts';
import {limitSteps} from './deploy-limits.ts';
import {loginLimitSteps} from './deploy-login-limits.ts';
import {guardSteps, stampSteps, trustedHostNotes} from './deploy-port-guard.ts';
import {siteSteps} from './deploy-site.ts';
import {siteFirewallSteps} from './deploy-site-firewall.ts';
import {tcpTimeoutSteps} from './deploy-tcp-timeout.ts';
import {timeSteps} from './deploy-time.ts';
import {timezoneSteps} from './deploy-timezone.ts';
import {userFindings} from './deploy-users.ts';
import {minimumFindings} from './minimum-requirements.ts';
import {hostMismatchFindings} from './preflight.ts';

const stage: Stage = {id: 'prepare', title: t('prepare all hosts'), mode: 'parallel', atOnce: maxConcurrentHosts};
const guardStage: Stage = {id: 'port-guard', title: t('close the internal ports to ordinary users'), mode: 'parallel'};

export const preparePhase: Phase = {
  number: 0,
  name: 'prepare',
  title: word('phase.prepare'),
  plan: planPrepare,
};

/** Compute nodes get only what they need to be members of the cluster: packages, names, time, firewall and limits. */
function planPrepare(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const preflight = [
    ...hostMismatchFindings(snapshot, config),
    ...userFindings(snapshot, config),
    ...localPackageFindings(snapshot, config, {needsDirectory: false}),
  ];
  if (preflight.some(({level}) => level === 'critical')) return {kind: 'refusal', findings: preflight};
  const hosts = plannedHosts(snapshot, config).map(({hostname}) => hostname);
  // These accounts come before the packages, because the Slurm and munge packages would create them with other UIDs.
  const accounts = accountsBeforePackages(snapshot, config);
  const withSlurm = new Set(accounts.length === 0 ? [] : mungeHosts(snapshot, config));
  return {
    kind: 'part',
    stages: [stage, guardStage],
    steps: hosts
      .flatMap((host) => [
        ...(withSlurm.has(host) ? accounts.map((each) => accountStep(stage.id, host, each)) : []),
        ...hostSteps(host, snapshot, config),
      ])
      .concat(
        siteSteps(stage.id, snapshot, config),
        plannedHosts(snapshot, config).flatMap((host) => catchUpSteps(stage.id, host, config)),
        config.nodes.controllers.flatMap((each) => loginLimitSteps(stage.id, each, snapshot, config)),
        config.nodes.controllers.flatMap(({hostname}) =>
          distributionOn(snapshot, hostname) === undefined ? [] : guardSteps(guardStage.id, hostname, config),
        ),
      ),
    notes: [...minimumFindings(snapshot, config), ...preflight, ...trustedHostNotes(config)],
    decidedBy: {
      hosts: compressHostlist(hosts),
      containers: compressHostlist(hosts.filter((host) => inContainer(snapshot, config, host))),
    },
  };
}

function hostSteps(host: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const distribution = distributionOn(snapshot, host);
  if (distribution === undefined) return [];
  const controller = config.nodes.controllers.some(({hostname}) => hostname === host);
  const container = inContainer(snapshot, config, host);
  const cloudInit = surveyOf(snapshot, host)?.packages['cloud-init'] !== undefined;
  const {base, computeBase} = distribution.packages;
  return [
    ...directorySteps(stage.id, host, controller),
    ...hostsFileSteps(stage.id, host, config, {cloudInit}),
    ...siteFirewallSteps(stage.id, host, config, surveyOf(snapshot, host)?.firewall),
    ...localSourceSteps(host, snapshot, config).map((each) => step({...each, stage: stage.id})),
    packageStep(stage.id, host, controller ? base : computeBase),
    ...timeSteps(stage.id, host, config, {controller, container, unit: distribution.units.chrony}),
    ...timezoneSteps(stage.id, host, config),
    ...firewallSteps(stage.id, host, config, {cloudInit}),
    ...stampSteps(stage.id, host, config, {cloudInit}),
    ...automaticUpdateSteps(stage.id, host),
    ...updateReportSteps(stage.id, host, config),
    ...limitSteps(stage.id, host, container),
    ...(controller ? tcpTimeoutSteps(stage.id, host) : []),
    ...(controller ? logSteps(stage.id, host) : []),
  ];
}

/** The names that systemd-detect-virt prints for containers, which own neither their clock nor their kernel. */
const containerTypes = new Set([
  'container-other',
  'docker',
  'podman',
  'lxc',
  'lxc-libvirt',
  'openvz',
  'proot',
  'rkt',
  'systemd-nspawn',
  'wsl',
]);

function inContainer(snapshot: Snapshot, config: ClusterConfig, host: HostName): boolean {
  return config.lab || containerTypes.has(surveyOf(snapshot, host)?.virtualisation ?? '');
}
