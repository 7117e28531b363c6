// Phase 0: what every machine needs before any service: packages, names, time, firewall, limits, places for logs and state.

import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {SurveyFacts} from '../../core/facts/host.ts';
import type {Finding, FindingLevel} from '../../core/finding.ts';
import {hostsAtOnce} from '../../core/many.ts';
import type {Text} from '../../core/message.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {word} from '../../text/cells.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {distributionOn, plannedHosts, surveyOf} from '../platform.ts';
import {render, renderPlain} from '../render.ts';
import {accountStep, chosenAccounts, mungeHosts} from '../slurm/deploy-accounts.ts';
import {packageStep, step} from '../step.ts';
import {firewallSteps, nameSteps, siteFirewallCommands, siteFirewallSteps} from './deploy-network.ts';
import {siteSteps, userFindings} from './deploy-site.ts';
import {timeSteps, timezoneSteps} from './deploy-time.ts';

// Findings about the reference README's minimums: told, never a reason to refuse (labs and small sites are smaller).

/** 4 CPUs, 8 GB of memory, 100 GB of disk for a controller (reference README, requirements). */
const minimum = {cpus: 4, memoryGb: 8, diskGb: 100};
/** Machines sold as 8 GB or 100 GB show a little less. */
const tolerated = 0.9;
const gigabyte = 1e9;

export function minimumFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const level: FindingLevel = config.lab ? 'info' : 'warning';
  return [
    ...config.nodes.controllers.flatMap(({hostname}) => {
      const survey = surveyOf(snapshot, hostname);
      return survey === undefined || hostname === config.nodes.witness?.hostname
        ? []
        : tooSmall(hostname, survey, level);
    }),
    ...fewControllers(config),
  ];
}

function tooSmall(host: HostName, survey: SurveyFacts, level: FindingLevel): readonly Finding[] {
  const measured: readonly (readonly [Text, number, number, string])[] = [
    ['CPUs', survey.cpus, minimum.cpus, ''],
    [t('memory'), Math.round(survey.memoryBytes / gigabyte), minimum.memoryGb, ' GB'],
    [t('disk'), Math.round(survey.rootDiskBytes / gigabyte), minimum.diskGb, ' GB'],
  ];
  return measured
    .filter(([, has, wants, unit]) => has < (unit === '' ? wants : wants * tolerated))
    .map(([what, has, wants, unit]) => ({
      code: 'BelowMinimum',
      level,
      where: host,
      service: 'host' as const,
      params: {what, has: `${has}${unit}`, wants: `${wants}${unit}`},
    }));
}

/** One machine or two cannot outlive the loss of one with a majority (L20, docs/services.md#posture-lints). */
function fewControllers(config: ClusterConfig): readonly Finding[] {
  const count = config.nodes.controllers.length;
  if (count >= 3) return [];
  return [{code: 'FewControllers', level: 'warning', where: 'cluster', service: 'host', params: {count}}];
}

// Findings about machines that are not what the configuration says: another address, another name, a firewall of their own.

type Host = Pick<ControllerConfig, 'hostname' | 'ip_address'>;

export function locationFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  return plannedHosts(snapshot, config).flatMap((host) => [
    ...addressMissing(snapshot, host, config),
    ...otherName(snapshot, host),
    ...foreignFirewall(snapshot, host, config),
  ]);
}

/** Every service announces the configured address: where no interface has it, nothing built on it can work. */
function addressMissing(snapshot: Snapshot, {hostname, ip_address}: Host, config: ClusterConfig): readonly Finding[] {
  const addresses = surveyOf(snapshot, hostname)?.interfaces.flatMap((each) => each.addresses) ?? [];
  if (addresses.some((address) => address.split('/')[0] === ip_address)) return [];
  const params = {address: ip_address, found: addresses.join(', ') || 'none'};
  const controller = config.nodes.controllers.some((each) => each.hostname === hostname);
  return [
    {code: 'AddressMissing', level: controller ? 'critical' : 'warning', where: hostname, service: 'host', params},
  ];
}

/** slurmctld and slurmd find themselves in slurm.conf by the machine's own name, capitals and all: compute nodes are looked at too. */
function otherName(snapshot: Snapshot, {hostname}: Host): readonly Finding[] {
  const own = surveyOf(snapshot, hostname)?.hostname ?? null;
  if (own === null || short(own) === short(hostname)) return [];
  if (short(own).toLowerCase() === short(hostname).toLowerCase()) {
    const params = {own: short(own)};
    return [{code: 'HostNameCapitals', level: 'warning', where: hostname, service: 'host', params}];
  }
  return [{code: 'HostNameDiffers', level: 'warning', where: hostname, service: 'host', params: {own}}];
}

function short(name: string): string {
  return name.split('.')[0] ?? name;
}

/** Ours accepts what others may still drop: a packet has to pass every table. */
function foreignFirewall(snapshot: Snapshot, {hostname}: Host, config: ClusterConfig): readonly Finding[] {
  const tool = surveyOf(snapshot, hostname)?.firewall;
  if (tool !== undefined) {
    if (config.network.firewall === 'managed') return [];
    const params = {tool, commands: siteFirewallCommands(hostname, config, tool)};
    return [{code: 'FirewallRulesByHand', level: 'warning', where: hostname, service: 'host', params}];
  }
  const tables = surveyOf(snapshot, hostname)?.firewallForeignTables ?? [];
  if (tables.length === 0) return [];
  const params = {tables: tables.join(', ')};
  return [{code: 'FirewallForeign', level: 'warning', where: hostname, service: 'host', params}];
}

// Steps for the places where the product keeps its state, its logs and its marks on a host, and for the logs' rotation.

type Location = {readonly path: string; readonly mode: string};

/** On every host: restart marks live there. */
const everywhere: readonly Location[] = [{path: '/var/lib/hpcha', mode: '0755'}];

/** On controllers: configuration and secrets (root alone), events and the logs that the reference README names. */
const onControllers: readonly Location[] = [
  // The web services pass through it to their settings; what is secret has a directory of its own.
  {path: '/etc/hpcha', mode: '0711'},
  {path: '/etc/hpcha/secrets', mode: '0700'},
  {path: '/usr/local/lib/hpcha', mode: '0755'},
  {path: '/var/log/hpcha', mode: '0755'},
  {path: '/var/log/multihead_cluster', mode: '0755'},
];

export function directorySteps(stage: string, on: HostName, controller: boolean): readonly Step[] {
  const wanted = controller ? [...everywhere, ...onControllers] : everywhere;
  const directories = wanted.map(({path, mode}) =>
    step({
      stage,
      on,
      title: t('create the directory {path}', {path}),
      operation: {kind: 'directory', path, mode, owner: 'root', group: 'root'},
    }),
  );
  return controller ? [...directories, runtimeStep(stage, on)] : directories;
}

/** /run is empty after each boot: systemd makes these again before any service starts. */
function runtimeStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('create /run/hpcha at every boot'),
    operation: {
      kind: 'file',
      path: '/etc/tmpfiles.d/hpcha.conf',
      content: render('prepare/tmpfiles.conf', {}),
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

export function logSteps(stage: string, on: HostName): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('configure log rotation'),
      operation: {
        kind: 'file',
        path: '/etc/logrotate.d/hpcha',
        content: render('prepare/logrotate.conf', {}),
        mode: '0644',
        owner: 'root',
        group: 'root',
      },
    }),
  ];
}

// Steps for limits: open files and locked memory of sessions, and the kernel's settings where the kernel is the machine's own.

const kernelFile = '/etc/sysctl.d/90-hpcha.conf';

export function limitSteps(stage: string, on: HostName, container: boolean): readonly Step[] {
  const owned = {mode: '0644', owner: 'root', group: 'root'};
  const sessions = step({
    stage,
    on,
    title: t('raise the resource limits of login sessions'),
    operation: {
      kind: 'file',
      path: '/etc/security/limits.d/90-hpcha.conf',
      content: render('prepare/limits.conf', {}),
      ...owned,
    },
  });
  // A container would change the kernel of the machine below it.
  if (container) return [sessions];
  const content = render('prepare/sysctl.conf', {});
  return [
    sessions,
    step({
      stage,
      on,
      title: t('write the sysctl settings'),
      operation: {kind: 'file', path: kernelFile, content, ...owned},
    }),
    applyKernelStep(stage, on),
  ];
}

function applyKernelStep(stage: string, on: HostName): Step {
  const settings = [...renderPlain('prepare/sysctl.conf', {}).matchAll(/^([a-z_.]+) = (\S+)$/gm)];
  const names = settings.map(([, name]) => name ?? '');
  const values = settings.map(([, , value]) => `${value}\n`).join('');
  return step({
    stage,
    on,
    title: t('apply the sysctl settings'),
    operation: {
      kind: 'exec',
      argv: ['sysctl', '-q', '-p', kernelFile],
      unless: {argv: ['sysctl', '-n', ...names], expect: {kind: 'stdout-is', text: values}},
    },
  });
}

const stage: Stage = {id: 'prepare', title: t('prepare all hosts'), mode: 'parallel', atOnce: hostsAtOnce};

export const preparePhase: Phase = {
  number: 0,
  name: 'prepare',
  title: word('phase.prepare'),
  plan: planPrepare,
};

/** Controllers get everything, compute nodes what lets them belong to the cluster: packages, names, time, firewall, limits. */
function planPrepare(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const misplaced = [...locationFindings(snapshot, config), ...userFindings(snapshot, config)];
  if (misplaced.some(({level}) => level === 'critical')) return {kind: 'refusal', findings: misplaced};
  const hosts = plannedHosts(snapshot, config).map(({hostname}) => hostname);
  // Before the packages: those of Slurm and munge would make them with numbers of their own.
  const accounts = chosenAccounts(snapshot, config);
  const withSlurm = new Set(accounts.length === 0 ? [] : mungeHosts(snapshot, config));
  return {
    kind: 'part',
    stages: [stage],
    steps: hosts
      .flatMap((host) => [
        ...(withSlurm.has(host) ? accounts.map((each) => accountStep(stage.id, host, each)) : []),
        ...stepsOn(host, snapshot, config),
      ])
      .concat(siteSteps(stage.id, snapshot, config)),
    notes: [...minimumFindings(snapshot, config), ...misplaced],
    decidedBy: {
      hosts: foldHosts(hosts),
      containers: foldHosts(hosts.filter((host) => inContainer(snapshot, config, host))),
    },
  };
}

function stepsOn(host: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const distribution = distributionOn(snapshot, host);
  if (distribution === undefined) return [];
  const controller = config.nodes.controllers.some(({hostname}) => hostname === host);
  const container = inContainer(snapshot, config, host);
  const {base, computeBase} = distribution.packages;
  return [
    ...directorySteps(stage.id, host, controller),
    ...nameSteps(stage.id, host, config),
    ...siteFirewallSteps(stage.id, host, config, surveyOf(snapshot, host)?.firewall),
    packageStep(stage.id, host, controller ? base : computeBase),
    ...timeSteps(stage.id, host, config, {controller, container, unit: distribution.units.chrony}),
    ...timezoneSteps(stage.id, host, config),
    ...firewallSteps(stage.id, host, config, {
      cloudInit: surveyOf(snapshot, host)?.packages['cloud-init'] !== undefined,
    }),
    ...limitSteps(stage.id, host, container),
    ...(controller ? logSteps(stage.id, host) : []),
  ];
}

/** systemd-detect-virt's names of containers: their clock and kernel belong to somebody else. */
const containers = new Set([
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
  return config.lab || containers.has(surveyOf(snapshot, host)?.virtualisation ?? '');
}
