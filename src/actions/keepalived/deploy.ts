// Phase 5: keepalived, so that the virtual address is on exactly one controller, and moves when that one fails.

import {instanceName} from '../../cluster/ownership.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {seenValue} from '../../core/reading.ts';
import type {Content} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {isRunning} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {readingOf} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {hostnames} from '../compose.ts';
import {allCan, distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, packageStep, step} from '../step.ts';
import {inService} from '../web/paths.ts';
import {vipView} from './candidates.ts';

// What one controller's keepalived is told: pure data for its template, refused where it cannot be known.

/** Where controllers ask each other whether they could serve; not a port of any service that runs here. */
export const witnessPort = 7979;

/** Seconds before a starting keepalived takes part: services and peers get a moment at boot. */
const startupDelay = 2;

/**
 * Where its scripts lie. keepalived runs none as root that others could have changed: where /usr/local belongs to a group (as on systems
 * that were upgraded from before Debian 10 or Ubuntu 18.04) its checks would be switched off, and the address would stay whatever fails.
 */
export function scriptsOn(snapshot: Snapshot, host: HostName): string {
  const writable = surveyOf(snapshot, host)?.groupWritable ?? [];
  return writable.length === 0 ? '/usr/local/lib/hpcha' : '/etc/keepalived';
}

export type CheckName = 'galera' | 'gluster' | 'web';

/** Functional checks of what runs on this controller itself; the web's own holds while phase 6 has not been there. */
export function checksOf({services}: ControllerConfig): readonly CheckName[] {
  return [
    ...(services.mariadb ? (['galera'] as const) : []),
    ...(services.glusterfs ? (['gluster'] as const) : []),
    ...(services.web ? (['web'] as const) : []),
  ];
}

/**
 * The interface that carries the address: the configured one where the machine has it, else the one that holds the controller's own
 * address. Machines of one cluster name their interfaces differently, and one name in the file stands for all of them.
 */
export function interfaceOf(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
): string | undefined {
  const interfaces = surveyOf(snapshot, controller.hostname)?.interfaces ?? [];
  const named = config.network.interface;
  const wanted = interfaces.find(({name}) => name === named)?.name;
  if (wanted !== undefined) return wanted;
  return interfaces.find(({addresses}) => addresses.some((cidr) => cidr.split('/')[0] === controller.ip_address))?.name;
}

export function interfaceRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return controllersOf(config, 'keepalived')
    .filter((controller) => interfaceOf(snapshot, config, controller) === undefined)
    .map(({hostname, ip_address}) => ({
      code: 'VipInterfaceUnknown',
      level: 'critical',
      where: hostname,
      service: 'keepalived',
      params: {wanted: config.network.interface ?? ip_address},
    }));
}

/** VRRP 2 knows whole seconds only, so the address takes some seconds more to move; it is for members whose VRRP 3 is broken. */
export function vrrpVersion(snapshot: Snapshot, config: ClusterConfig): 2 | 3 {
  const members = controllersOf(config, 'keepalived').map(({hostname}) => hostname);
  return allCan(snapshot, members, 'vrrpVersion3') ? 3 : 2;
}

/** Data of `templates/keepalived/keepalived.conf`. Everybody is BACKUP with a priority of its own: the template has no MASTER. */
export function instanceData(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
  device: string,
): object {
  const members = controllersOf(config, 'keepalived');
  // One version for all: its other members do not understand a member of the other one.
  const version = vrrpVersion(snapshot, config);
  const peers = members.filter(({hostname}) => hostname !== controller.hostname).map(({ip_address}) => ip_address);
  return {
    host: controller.hostname,
    instance: instanceName,
    interface: device,
    vrid: config.network.vrid,
    priority: controller.priority,
    version,
    advertInterval: version === 3 ? config.network.advert_interval : Math.ceil(config.network.advert_interval),
    statesOnReload: allCan(snapshot, [controller.hostname], 'vrrpStatesOnReload'),
    address: controller.ip_address,
    peers,
    peerWords: peers.map((peer) => ` ${peer}`).join(''),
    vip: config.network.vip,
    vipPrefix: config.network.vip_prefix,
    checks: checksOf(controller),
    scripts: scriptsOn(snapshot, controller.hostname),
    startupDelay,
  };
}

/** Who holds the address at first: the configured owner, or the highest priority (columns are in that order). */
export function firstOwner(config: ClusterConfig): HostName | undefined {
  const controllers = controllersOf(config, 'keepalived');
  return (controllers.find(({vip_owner}) => vip_owner) ?? controllers[0])?.hostname;
}

// The files of keepalived on one controller: configuration, scripts, the witness that peers ask, the maintenance flag.

/** Renewed by the write check that phase 1 runs on every controller with the mount. */
const writeMark = '/run/hpcha/checks/gluster-write';

export const witnessSocket = 'hpcha-witness.socket';

export function keepalivedFiles(
  stage: string,
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
  device: string,
): readonly Step[] {
  const on = controller.hostname;
  const file = (path: string, mode: string, content: Content, marks: readonly string[] = []): Step =>
    step({
      stage,
      on,
      title: t('write {path}', {path}),
      operation: {kind: 'file', path, content, mode, owner: 'root', group: 'root', marks},
    });
  const checks = checksOf(controller);
  const scripts = scriptsOn(snapshot, on);
  const mountPoint = config.storage.gluster.mount_point;
  const witness = {address: controller.ip_address, port: witnessPort, scripts, checks};
  const system = '/etc/systemd/system';
  return [
    ...keptAddress(snapshot, on, device).map(({path, keep}) =>
      file(path, '0644', render('keepalived/network.conf', {keep})),
    ),
    file('/etc/tmpfiles.d/hpcha-vrrp.conf', '0644', render('keepalived/tmpfiles.conf', {})),
    file(`${scripts}/vrrp-notify`, '0755', render('keepalived/vrrp-notify.sh', {})),
    file(
      `${scripts}/vrrp-check`,
      '0755',
      render('keepalived/vrrp-check.sh', {mountPoint, writeMark, port: witnessPort, webMark: inService}),
    ),
    file(`${scripts}/witness`, '0755', render('keepalived/witness.sh', witness)),
    file(`${system}/hpcha-witness@.service`, '0644', render('keepalived/witness.service', witness)),
    file(`${system}/${witnessSocket}`, '0644', render('keepalived/witness.socket', witness), ['hpcha-witness']),
    file(`${system}/keepalived.service.d/hpcha.conf`, '0644', render('keepalived/unit.conf', {})),
    file(
      '/etc/keepalived/keepalived.conf',
      '0644',
      render('keepalived/keepalived.conf', instanceData(snapshot, config, controller, device)),
      ['keepalived'],
    ),
  ];
}

/**
 * systemd-networkd takes away addresses that it did not set, also when a package upgrade restarts it: the address would leave a healthy
 * owner. It reads the drop-in at that very restart, so nothing has to be reloaded now (systemd.network(5), KeepConfiguration=).
 */
function keptAddress(
  snapshot: Snapshot,
  on: HostName,
  device: string,
): readonly {readonly path: string; readonly keep: 'static' | 'yes'}[] {
  const link = surveyOf(snapshot, on)?.interfaces.find(({name}) => name === device);
  const name = link?.networkFile?.split('/').at(-1);
  if (name === undefined) return [];
  return [{path: `/etc/systemd/network/${name}.d/hpcha.conf`, keep: link?.leased === true ? 'yes' : 'static'}];
}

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
