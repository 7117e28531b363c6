// Carries out the steps of one episode, and records its faults in the history.

import {sleep, throwIfCancelled} from '../../base/system/sleep.ts';
import {powerOn} from '../boot.ts';
import {hostOf, isOn} from '../context.ts';
import {setDiskHung} from '../control-disk.ts';
import {setLink} from '../handle.ts';
import {powerOffAll, shutDown} from '../power-off.ts';
import {sshBanner} from '../ssh-banner.ts';
import {allHosts, type Campaign, holdsWithin, runOn, uninterruptible} from './campaign-context.ts';
import {describeStep, hostsOf, type Roles} from './describe-step.ts';
import {acknowledged} from './history.ts';
import {lastActive, startLoad} from './load.ts';
import {fillDisk, fillVolume, freeDisk, freeVolume, killDaemon, setFrozen} from './machine-faults.ts';
import {dropPackets, packetLossRules, partitionRules} from './network-faults.ts';
import {operate} from './operator.ts';
import type {Episode, LastingFault, Step} from './schedule.ts';
import type {StatusWatch} from './status-watch.ts';

/** systemd kills a service that has not stopped after 90 s. */
const SHUTDOWN_MS = 120_000;
const EXPECTATION_MS = 150_000;

type Stage = {readonly campaign: Campaign; readonly watch: StatusWatch; readonly roles: Roles};

export async function runEpisode(campaign: Campaign, watch: StatusWatch, episode: Episode): Promise<void> {
  const {controllers, nodes} = campaign;
  const active = lastActive(campaign) ?? controllers[0];
  const [standby1 = controllers[1], standby2 = controllers[2]] = controllers.filter((host) => host !== active);
  campaign.log(`episode ${episode.number}: ${episode.title}`);
  await runSteps({campaign, watch, roles: {active, standby1, standby2, node: nodes[0], controllers}}, episode.steps);
}

async function runSteps(stage: Stage, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    throwIfCancelled(stage.campaign.lab.signal, 'chaos campaign');
    if (step.kind !== 'wait' && step.kind !== 'operator') stage.campaign.log(describeStep(step, stage.roles));
    await runStep(stage, step);
  }
}

async function runStep(stage: Stage, step: Step): Promise<void> {
  const {campaign, roles} = stage;
  const {lab, log} = campaign;
  const hosts = 'hosts' in step ? hostsOf(step.hosts, roles) : [];
  const onEach = (work: (host: string) => Promise<unknown>): Promise<unknown> => Promise.all(hosts.map(work));
  switch (step.kind) {
    case 'wait':
      await sleep(step.seconds * 1000, lab.signal);
      return throwIfCancelled(lab.signal, 'chaos campaign');
    case 'power-off': {
      const controllers = hosts.filter((host) => campaign.controllers.includes(host));
      return recorded(campaign, hosts, () => powerOffAll(lab, hosts), controllers);
    }
    case 'shut-down':
      return recorded(campaign, hosts, () =>
        onEach(async (host) => {
          if (!(await shutDown(lab, host, SHUTDOWN_MS))) log(`${host} was halted: its shutdown did not finish`);
        }),
      );
    case 'power-on':
      await onEach((host) => boot(campaign, host));
      return;
    case 'restart-mariadb':
      return recorded(campaign, hosts, () =>
        onEach((host) => runOn(campaign, host, ['systemctl', 'restart', '--no-block', 'mariadb.service'])),
      );
    case 'kill':
      return recorded(campaign, [roles[step.host]], async () => {
        if (!(await killDaemon(campaign, roles[step.host], step.daemon)))
          log(`skipped: ${step.daemon} does not run there`);
      });
    case 'operator':
      return operate(campaign, [...step.words, ...(step.host === undefined ? [] : [roles[step.host]])]);
    case 'expect':
      return expectService(stage, step.service);
    default:
      return holdFault(stage, step);
  }
}

async function recorded(
  {history}: Campaign,
  hosts: readonly string[],
  inject: () => Promise<unknown>,
  controllersLosingPower: readonly string[] = [],
): Promise<void> {
  const from = Date.now();
  try {
    await inject();
  } finally {
    history.faults.push({hosts, from, until: Date.now(), controllersLosingPower});
  }
}

async function boot(campaign: Campaign, host: string): Promise<void> {
  if (await isOn(hostOf(campaign.lab, host))) return;
  await powerOn(campaign.lab, host, {awaitsUnits: false});
  await startLoad(campaign, host);
}

async function holdFault(stage: Stage, fault: LastingFault): Promise<void> {
  const {campaign, roles} = stage;
  const hosts = fault.kind === 'full-volume' ? [] : [roles[fault.host]];
  await recorded(campaign, hosts, async () => {
    try {
      await setFault(campaign, roles, fault, true);
      await runSteps(stage, fault.during);
    } finally {
      await setFault(uninterruptible(campaign), roles, fault, false);
      campaign.log(`removed: ${describeStep(fault, roles)}`);
    }
  });
}

function setFault(campaign: Campaign, roles: Roles, fault: LastingFault, holds: boolean): Promise<void> {
  if (fault.kind === 'full-volume') return holds ? fillVolume(campaign) : freeVolume(campaign);
  const host = roles[fault.host];
  const without = (hosts: readonly string[]): readonly string[] => hosts.filter((peer) => peer !== host);
  const drop = (rules: readonly string[]): Promise<void> => dropPackets(campaign.lab, holds ? rules : []);
  switch (fault.kind) {
    case 'link-down':
      return setLink(campaign.lab, host, holds ? 'cut' : 'up');
    case 'partition':
      return drop(partitionRules(host, without(hostsOf(fault.peers, roles)), fault.drops));
    case 'packet-loss':
      return drop(packetLossRules(host, without(allHosts(campaign)), fault.percent));
    case 'freeze':
      return setFrozen(campaign, host, holds);
    case 'hung-disk':
      return setDiskHung(campaign.lab, host, holds);
    case 'full-disk':
      return holds ? fillDisk(campaign, host) : freeDisk(campaign, host);
  }
}

async function expectService({campaign, watch, roles}: Stage, service: 'slurm' | 'vip'): Promise<void> {
  const since = Date.now();
  const acceptsJobs = (): boolean =>
    acknowledged(campaign.history, 'held-job').some(({host, start}) => host === roles.node && start >= since);
  const vipResponds = async (): Promise<boolean> => {
    const vip = watch.latest()?.vip;
    return vip?.owners.length === 1 && (await sshBanner(vip.address, 2000));
  };
  const met = await holdsWithin(campaign, EXPECTATION_MS, service === 'slurm' ? acceptsJobs : vipResponds);
  const waitedMs = Date.now() - since;
  campaign.history.expectations.push({service, met, waitedMs});
  campaign.log(`${service} ${met ? 'works' : 'does not work'} after ${Math.round(waitedMs / 1000)} s`);
}
