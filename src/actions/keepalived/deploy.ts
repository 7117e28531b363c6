// Phase 5: deploys keepalived, so that exactly one controller holds the VIP and another takes it over on a failure.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {readingOf, type Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {hostnames} from '../compose.ts';
import {distributionOn} from '../platform.ts';
import {check, packageStep, step} from '../step.ts';
import {vipView} from './candidates.ts';
import {keepalivedFiles, witnessSocket} from './deploy-files.ts';
import {firstOwner, interfaceOf, interfaceRefusals, vrrpVersion} from './settings.ts';

const unit = 'keepalived.service';

const stages: readonly Stage[] = [
  {id: 'vip-files', title: t('Keepalived: packages and configuration'), mode: 'parallel'},
  {id: 'vip-peers', title: t('Keepalived: reload if the configuration changed'), mode: 'rolling'},
  {id: 'vip-first', title: t('Keepalived: start the first VIP owner'), mode: 'parallel'},
  {id: 'vip-others', title: t('Keepalived: start the other controllers'), mode: 'parallel'},
  {id: 'vip-reload', title: t('Keepalived: reload if the configuration changed'), mode: 'rolling'},
];

export const keepalivedPhase: Phase = {
  number: 5,
  name: 'keepalived',
  title: {en: 'Keepalived', ko: 'Keepalived'},
  plan: planKeepalived,
};

function planKeepalived(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersOf(config, 'keepalived');
  const first = firstOwner(config);
  if (first === undefined) return {kind: 'part', stages: [], steps: [], notes: [], decidedBy: {}};
  const blockers = interfaceRefusals(snapshot, config);
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  // A reload keeps the address where it is; should one fail, then not first where it most likely is.
  const rolling = [...controllers].reverse();
  // One that the owner sends no adverts to would take the address too: those that run learn of it before it starts.
  const runs = (host: HostName): boolean => isRunning(seenValue(readingOf(snapshot, 'keepalived', host))?.unit);
  const isJoined = !hostnames(controllers).every(runs) && vipView(snapshot, config).owners.length === 1;
  const early = isJoined ? hostnames(rolling).filter(runs) : [];
  return {
    kind: 'part',
    stages,
    steps: [
      ...controllers.flatMap((controller) => fileSteps(snapshot, config, controller)),
      ...early.map((on) => step({...reloadStep(config, on), stage: 'vip-peers'})),
      ...controllers.map(({hostname}) => startStep(config, hostname, hostname === first)),
      ...rolling.map(({hostname}) => reloadStep(config, hostname)),
    ],
    notes: [
      ...(controllers.length > 1 ? [] : [onlyOne(first)]),
      ...(vrrpVersion(snapshot, config) === 3 ? [] : [slowAdverts()]),
    ],
    decidedBy: {first},
  };
}

function fileSteps(snapshot: Snapshot, config: ClusterConfig, controller: ControllerConfig): readonly Step[] {
  const stage = 'vip-files';
  const on = controller.hostname;
  const device = interfaceOf(snapshot, config, controller) ?? '';
  return [
    packageStep(stage, on, distributionOn(snapshot, on)?.packages.keepalived ?? []),
    ...keepalivedFiles(stage, snapshot, config, controller, device),
    step({
      stage,
      on,
      title: t('start the witness socket'),
      operation: {kind: 'unit', unit: witnessSocket, state: 'started', enabled: true, clears: ['hpcha-witness']},
      after: [check('unit-active', {unit: witnessSocket})],
    }),
    step({
      stage,
      on,
      title: t('restart the witness socket if it changed'),
      operation: {kind: 'restart', unit: witnessSocket, mark: 'hpcha-witness', how: 'restart'},
      after: [check('unit-active', {unit: witnessSocket})],
    }),
  ];
}

/**
 * The first owner starts alone and has the address before anybody else takes part. On a running cluster all of this holds
 * already, whoever has the address: without preemption it stays there.
 */
function startStep(config: ClusterConfig, on: HostName, first: boolean): Step {
  return step({
    stage: first ? 'vip-first' : 'vip-others',
    on,
    title: t('start keepalived'),
    operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: ['keepalived']},
    before: first ? [check('vip-not-foreign', vipArgs(config))] : [],
    after: [ownedOnce(config), check('vrrp-takes-part')],
    timeoutMs: 60_000,
  });
}

function reloadStep(config: ClusterConfig, on: HostName): Step {
  return step({
    stage: 'vip-reload',
    on,
    title: t('reload keepalived if its configuration has changed'),
    operation: {kind: 'restart', unit, mark: 'keepalived', how: 'reload'},
    // It would skip what it does not understand, and run without it.
    before: [check('command-succeeds', {argv: ['keepalived', '--config-test']})],
    after: [ownedOnce(config), check('vrrp-takes-part')],
    timeoutMs: 60_000,
  });
}

function ownedOnce(config: ClusterConfig): Check {
  return check('vip-owned-once', vipArgs(config));
}

function vipArgs(config: ClusterConfig): Check['args'] {
  return {vip: config.network.vip, hosts: controllersOf(config, 'keepalived').map(({hostname}) => hostname)};
}

function slowAdverts(): Finding {
  return {code: 'VipSlowAdverts', level: 'info', where: 'cluster', service: 'keepalived', params: {}};
}

function onlyOne(where: HostName): Finding {
  return {code: 'VipWithoutStandby', level: 'warning', where, service: 'keepalived', params: {}};
}
