// Plans `power on`: switches hosts on through their BMCs, waits for their boot, and resumes the nodes among them.

import type {Finding} from '../../base/core/finding.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import {respondsToSsh} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {inSequence} from '../plan-fragment.ts';
import {slurmControl} from '../slurm/control.ts';
import {hasUsableBmc, powerOf, unusableBmcFindings} from './host-power.ts';
import type {PowerInput} from './input.ts';
import {resumeNodes, slurmNodesAmong} from './jobs.ts';
import {awaitBoot, switchPower} from './steps.ts';

export function planPowerOn(context: ActionContext<PowerInput>): PlanResult {
  const {config, input} = context;
  const snapshot = trustingAddresses(context.snapshot);
  const isUp = (host: HostName): boolean => respondsToSsh(powerOf(snapshot, host));
  const down = input.hosts.filter((host) => !isUp(host));
  const unusable = unusableBmcFindings(snapshot, down, input.isWholeSite ? 'warning' : 'critical');
  if (!input.isWholeSite && unusable.length > 0) return {kind: 'refusal', findings: unusable};
  const switched = down.filter((host) => hasUsableBmc(powerOf(snapshot, host)));
  const running = [...input.hosts.filter(isUp), ...switched];
  const controllers = hostnames(config.nodes.controllers);
  const nodes = slurmNodesAmong(context, running);
  // slurmd waits for the shared mounts, which need the controllers.
  const isSlurmUp = slurmControl(snapshot, config).inControl !== undefined;
  const hosts = compressHostlist(input.hosts);
  return {
    kind: 'plan',
    plan: {
      action: 'power',
      title: t('power on {hosts}', {hosts}),
      danger: 'safe',
      target: config.cluster.name,
      ...inSequence(
        switchPower('on', switched),
        awaitBoot(running, new Set(isSlurmUp ? nodes : [])),
        resumeNodes(context, running),
      ),
      mayLose: t('Nothing.'),
      notes: [...unusable, ...(isSlurmUp || input.isWholeSite || nodes.length === 0 ? [] : [notResumed(nodes)])],
      without: controllers.filter((host) => !isUp(host)),
      failAlone: running.filter((host) => !controllers.includes(host)),
      decidedBy: {},
    },
  };
}

function notResumed(nodes: readonly HostName[]): Finding {
  const params = {nodes: compressHostlist(nodes)};
  return {code: 'PowerNodesNotResumed', level: 'warning', where: 'cluster', service: 'slurm', params};
}

/** A host with a new mainboard differs from its record until it has run, and powering on a running machine does nothing. */
function trustingAddresses(snapshot: Snapshot): Snapshot {
  if (snapshot.power === undefined) return snapshot;
  const hosts = Object.entries(snapshot.power.hosts).map(([host, {bmc, sshError}]) => [host, {bmc, sshError}]);
  return {...snapshot, power: {...snapshot.power, hosts: Object.fromEntries(hosts)}};
}
