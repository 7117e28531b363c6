// Moves slurmctld between two controllers without a witness (docs/slurm-failover.md#two-controllers).
//
// Invariant: the state names the new controller only after the old one has stopped slurmctld or is known to be off.

import {applyOverrides, type Finding, type OverrideResult} from '../../../base/core/finding.ts';
import type {Stage, Step} from '../../../base/core/plan.ts';
import {type HostName, isRunning} from '../../../base/core/service.ts';
import {t} from '../../../base/text/phrases.ts';
import {isConfirmedOff} from '../../../engine/cluster/powered-off.ts';
import {presenceFromPeers} from '../../../engine/cluster/presence.ts';
import {slurmView} from '../../../engine/cluster/slurm.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import type {ActionContext} from '../../action.ts';
import {idempotentProgram} from '../../command-operations.ts';
import {check, checkOn, step} from '../../step.ts';
import {stopUnitSteps} from '../../unit-steps.ts';
import type {SlurmControl, SlurmNode} from '../control.ts';
import {slurmPaths} from '../paths.ts';
import {roleIs} from './deploy-manual.ts';

const unit = 'slurmctld.service';

export const releaseStage: Stage = {id: 'slurm-release', title: t('stop the active slurmctld'), mode: 'parallel'};

/** After a failure too, because the state may still name that controller. */
export const restartStage: Stage = {
  id: 'slurm-release-end',
  title: t('start slurmctld.service again on the old controller'),
  mode: 'parallel',
  when: 'always',
};

/** The controllers on which no plan can stop slurmctld. */
export function unreadControllers({nodes}: SlurmControl): readonly SlurmNode[] {
  return nodes.filter(({facts}) => facts === null);
}

/** Gluster lists a peer as connected for most of a minute after its power failure, so only quick sources count. */
function showsSignOfLife(context: ActionContext<unknown>, host: HostName): boolean {
  const {presence, votes} = presenceFromPeers(context, host);
  const isReportedUp = votes.some(({state, isQuick}) => state === 'up' && isQuick);
  return presence === 'reached' || isReportedUp || slurmView(context).inControl?.host === host;
}

/** Its BMC or the operator can confirm that an unread controller is powered off, unless it shows a sign of life. */
export function confirmPoweredOff(context: ActionContext<unknown>, control: SlurmControl): OverrideResult {
  const findings = unreadControllers(control).flatMap(({host, why}): readonly Finding[] => {
    const base = {level: 'critical', where: host, service: 'slurm', params: {why: why ?? '?'}} as const;
    if (showsSignOfLife(context, host)) return [{...base, code: 'SlurmPeerAlive'}];
    return isConfirmedOff(context, host) ? [] : [{...base, code: 'SlurmPeerUnseen', overridable: true}];
  });
  return applyOverrides(findings, context.overrides);
}

export function manualTakeoverSteps(to: HostName, control: SlurmControl, config: ClusterConfig): readonly Step[] {
  const {bin, state} = slurmPaths(config);
  const others = control.nodes.filter(({host, facts}) => host !== to && facts !== null);
  const hosts = others.map(({host}) => host);
  // A unit that was stopped on purpose, as in maintenance, stays stopped.
  const running = others.filter(({facts}) => isRunning(facts?.slurmctld) || facts?.slurmctld.active === 'activating');
  return [
    ...stopUnitSteps({stage: releaseStage, unit, hosts, timeoutMs: 120_000}),
    step({
      stage: 'slurm-takeover',
      on: to,
      title: t('become the active controller'),
      operation: idempotentProgram('slurm/if-named', 'name', state, to),
      before: hosts.map((host) => checkOn(host, 'unit-inactive', {unit})),
      after: [roleIs('active'), check('slurm-in-control', {bin})],
      timeoutMs: 180_000,
    }),
    ...running.map(({host}) =>
      step({
        stage: restartStage.id,
        on: host,
        title: t('start {unit}', {unit: 'slurmctld'}),
        operation: {kind: 'unit', unit, state: 'started'},
        after: [roleIs('active', 'standby')],
      }),
    ),
  ];
}
