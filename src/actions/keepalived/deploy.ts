// Phase 5: deploys keepalived, so that exactly one controller holds the VIP and another takes it over on a failure.

import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, isRunning, serviceTable} from '../../base/core/service.ts';
import {readingOf, type Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {waitOnly} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {packageStep} from '../package-step.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {distributionOn} from '../platform.ts';
import {check, step} from '../step.ts';
import {vipView} from './candidates.ts';
import {keepalivedFileSteps} from './deploy-files.ts';
import {vipSshSteps} from './deploy-ssh.ts';
import {membershipSteps, membersStage} from './membership.ts';
import {firstOwner, interfaceRefusals, subnetRefusals, vipInterface, vrrpVersion} from './settings.ts';
import {withVipSshPort} from './vip-ssh-port.ts';
import {witnessSteps} from './witness.ts';

const unit = 'keepalived.service';

const stages: readonly Stage[] = [
  {id: 'vip-files', title: t('Keepalived: packages and configuration'), mode: 'parallel'},
  membersStage,
  {id: 'vip-peers', title: t('Keepalived: reload if the configuration changed'), mode: 'rolling'},
  {id: 'vip-first', title: t('Keepalived: start the first VIP owner'), mode: 'parallel'},
  {id: 'vip-others', title: t('Keepalived: start the other controllers'), mode: 'parallel'},
  {id: 'vip-reload', title: t('Keepalived: reload if the configuration changed'), mode: 'rolling'},
];

export const keepalivedPhase: Phase = {
  number: serviceTable.keepalived.phase,
  name: 'keepalived',
  title: {en: 'Keepalived', ko: 'Keepalived'},
  plan: planKeepalived,
};

function planKeepalived(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersWith(config, 'keepalived');
  const first = firstOwner(config);
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = [...interfaceRefusals(snapshot, config), ...subnetRefusals(snapshot, config)];
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  // A reload does not move the VIP. In case one fails, the most likely owner is reloaded last.
  const reloadOrder = [...controllers].reverse();
  return {
    kind: 'part',
    stages,
    steps: [
      ...config.nodes.controllers.map(({hostname: on, services}) => packagesStep(snapshot, on, services.keepalived)),
      ...controllers.flatMap((controller) => fileSteps(snapshot, config, controller)),
      ...config.nodes.controllers.flatMap((controller) => [
        ...witnessSteps('vip-files', snapshot, config, controller),
        ...membershipSteps('vip-files', config, controller),
      ]),
      ...reloadsBeforeStart(snapshot, config, hostnames(reloadOrder)),
      ...controllers.map(({hostname}) => startStep(config, hostname, hostname === first)),
      ...reloadOrder.map(({hostname}, index) => reloadStep(config, hostname, index === reloadOrder.length - 1)),
      ...additionalVipSteps(config, first),
    ],
    notes: [
      ...(controllers.length > 1 ? [] : [noStandbyNote(first)]),
      ...(vrrpVersion(snapshot, config) === 3 ? [] : [slowAdvertsNote()]),
    ],
    decidedBy: {first},
  };
}

/** The start steps wait for one VIP owner, which can depend on the configuration of a running member. */
function reloadsBeforeStart(snapshot: Snapshot, config: ClusterConfig, members: readonly HostName[]): readonly Step[] {
  const running = members.filter((host) => isRunning(readingValue(readingOf(snapshot, 'keepalived', host))?.unit));
  const reloads = running.map((on) => step({...reloadStep(config, on, true), stage: 'vip-peers'}));
  const {owners, candidates} = vipView(snapshot, config);
  const hasOtherAddress = owners.length === 0 && candidates.some(({facts}) => facts?.vrrpState === 'MASTER');
  // After a change of network.vip, any member may take the new VIP as soon as it has been reloaded. So the VIP is
  // checked only before the first reload, and its owner only after the last.
  if (hasOtherAddress)
    return reloads.map((each, index) => ({
      ...each,
      before: index === 0 ? [...each.before, vipIsFree(config)] : each.before,
      after: [],
    }));
  // An interrupted change of network.vrid leaves two owners, until all members have been reloaded.
  if (owners.length > 1) return reloads.map((each) => ({...each, after: []}));
  // A new member that receives no adverts from the owner would also take the VIP, so the others must know it first.
  return owners.length === 1 && running.length < members.length ? reloads : [];
}

/** The membership check needs ping and arping, also on a controller without keepalived. */
function packagesStep(snapshot: Snapshot, on: HostName, runsKeepalived: boolean): Step {
  const packages = distributionOn(snapshot, on)?.packages.keepalived ?? [];
  return packageStep('vip-files', on, runsKeepalived ? packages : packages.filter((name) => name !== 'keepalived'));
}

function fileSteps(snapshot: Snapshot, config: ClusterConfig, controller: ControllerConfig): readonly Step[] {
  const stage = 'vip-files';
  const on = controller.hostname;
  const device = vipInterface(snapshot, config, controller) ?? '';
  // The key comes first. With keepalived.conf and no key, an interrupted first run would count as an existing cluster.
  return [
    ...vipSshSteps(stage, on, withVipSshPort(snapshot, config)),
    ...keepalivedFileSteps(stage, snapshot, config, controller, device),
  ];
}

/**
 * The first owner starts alone, and holds the VIP before any other controller joins the election. On a running cluster
 * the checks already hold, whichever controller has the VIP: without preemption, it stays there.
 */
function startStep(config: ClusterConfig, on: HostName, isFirstOwner: boolean): Step {
  return step({
    stage: isFirstOwner ? 'vip-first' : 'vip-others',
    on,
    title: t('start keepalived'),
    operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: ['keepalived']},
    before: isFirstOwner ? [vipIsFree(config)] : [],
    after: [vipHasOneOwner(config), check('vrrp-takes-part')],
    timeoutMs: 60_000,
  });
}

/**
 * After a change of network.vrid, the reloaded controllers and the others ignore each other, and each group has a VIP
 * owner. Waiting for a single owner would stop the run in that state, so only the last reload does so.
 */
function reloadStep(config: ClusterConfig, on: HostName, awaitsOneOwner: boolean): Step {
  return step({
    stage: 'vip-reload',
    on,
    title: t('reload keepalived if its configuration has changed'),
    operation: {kind: 'restart', unit, mark: 'keepalived', how: 'reload'},
    // keepalived would skip the lines that it cannot parse, and run without them.
    before: [check('command-succeeds', {argv: ['keepalived', '--config-test']})],
    after: [...(awaitsOneOwner ? [vipHasOneOwner(config)] : []), check('vrrp-takes-part')],
    timeoutMs: 60_000,
  });
}

/** Each additional VIP must be unused before keepalived reads its file, and have one owner after the last reload. */
function additionalVipSteps(config: ClusterConfig, on: HostName): readonly Step[] {
  return (config.network.additional_vips ?? []).flatMap(({address: vip}) => {
    const args = {...vipArgs(config), vip};
    const wait = {on, operation: waitOnly};
    return [
      step({
        ...wait,
        stage: 'vip-files',
        title: t('check that no other host uses {vip}', {vip}),
        before: [check('vip-not-foreign', args)],
      }),
      step({
        ...wait,
        stage: 'vip-reload',
        title: t('wait until one controller holds {vip}', {vip}),
        after: [check('vip-owned-once', args)],
      }),
    ];
  });
}

function vipHasOneOwner(config: ClusterConfig): Check {
  return check('vip-owned-once', vipArgs(config));
}

function vipIsFree(config: ClusterConfig): Check {
  return check('vip-not-foreign', vipArgs(config));
}

function vipArgs(config: ClusterConfig): {vip: string; hosts: readonly HostName[]} {
  return {vip: config.network.vip, hosts: controllersWith(config, 'keepalived').map(({hostname}) => hostname)};
}

function slowAdvertsNote(): Finding {
  return {code: 'VipSlowAdverts', level: 'info', where: 'cluster', service: 'keepalived', params: {}};
}

function noStandbyNote(where: HostName): Finding {
  return {code: 'VipWithoutStandby', level: 'warning', where, service: 'keepalived', params: {}};
}
