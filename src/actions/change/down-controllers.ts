// Lets a change be planned while a minority of the controllers is down. The phases are planned as if those controllers
// were like a running one. Their own steps are then left for their return, and the cluster's steps move to another host.

import type {Check} from '../../base/core/check.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import {type HostName, majorityOf, serviceOfPhase} from '../../base/core/service.ts';
import {readingOf, type Snapshot, withHostReading} from '../../base/core/snapshot.ts';
import {isInMaintenance} from '../../engine/cluster/keepalived.ts';
import {presenceFromPeers} from '../../engine/cluster/presence.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {addressesOf} from '../../engine/config/hosts.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';
import {hostnames} from '../hostnames.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {unreachableController} from '../platform-findings.ts';
import {step as newStep} from '../step.ts';

export function unsurveyedControllers({snapshot, config}: Observed): readonly HostName[] {
  return hostnames(config.nodes.controllers).filter((host) => surveyOf(snapshot, host) === undefined);
}

/** A controller that only we cannot reach would go on serving with the old settings, so its peers must confirm the loss. */
export function downControllerBlockers(observed: Observed): readonly Finding[] {
  const {snapshot, config} = observed;
  const missing = unsurveyedControllers(observed);
  const total = config.nodes.controllers.length;
  const hasMajority = total - missing.length >= majorityOf(total);
  return missing
    .filter((host) => !hasMajority || presenceFromPeers(observed, host).presence !== 'lost')
    .map((host) => unreachableController(snapshot, host));
}

/** Gives each controller that is down the survey of a running one. None of its services counts as running. */
export function withStandIns(observed: Observed): Snapshot {
  const down = unsurveyedControllers(observed);
  const {controllers} = observed.config.nodes;
  const running = controllers.filter(({hostname}) => !down.includes(hostname));
  const model = running.find(({services}) => services.glusterfs) ?? running[0];
  const reading = readingOf(observed.snapshot, 'survey', model?.hostname ?? '');
  if (reading.kind !== 'seen') return observed.snapshot;
  return controllers
    .filter(({hostname}) => down.includes(hostname))
    .reduce((snapshot, controller) => {
      const value = standIn(reading.value, controller);
      const surveyed = withHostReading(snapshot, 'survey', controller.hostname, {...reading, value});
      return withHostReading(surveyed, 'glusterfs', controller.hostname, {kind: 'none', why: 'not-deployed'});
    }, observed.snapshot);
}

function standIn(model: SurveyFacts, controller: ControllerConfig): SurveyFacts {
  const own = {name: 'stand-in', addresses: addressesOf([controller]).map((address) => `${address}/32`)};
  return {
    ...model,
    hostname: null,
    interfaces: [own, ...model.interfaces],
    brick: 'volume',
    glusterPeers: [],
    replicationAddresses: [],
    edited: [],
    slurmAssociations: [],
  };
}

/** Their steps act on the accounts, processes and records of their own host, even if only one host needs them. */
const hostStages: readonly string[] = ['prepare', 'slurm-revoke', 'slurm-records'];

/**
 * A command that only one controller runs, such as `sacctmgr add user`, acts on the whole cluster. It moves away from a
 * controller that is down or in maintenance. Checks on a controller that is down are made on its substitute.
 */
export function withClusterStepsMoved({stages, steps}: PlanFragment, observed: Observed): PlanFragment {
  const {snapshot, config} = observed;
  const down = unsurveyedControllers(observed);
  const controllers = hostnames(config.nodes.controllers);
  const away = controllers.filter((host) => down.includes(host) || isInMaintenance(snapshot, host));
  if (away.length === 0) return {stages, steps};
  const substitutes = new Map(
    stages.map((stage) => [
      stage.id,
      config.nodes.controllers.find((each) => !away.includes(each.hostname) && takesPartIn(stage, each))?.hostname,
    ]),
  );
  const kindOf = ({stage, title}: Step): string => `${stage} ${title}`;
  const alike = Map.groupBy(
    steps.filter(({on}) => controllers.includes(on)),
    kindOf,
  );
  const isForCluster = (step: Step): boolean =>
    ['exec', 'verify', 'directory'].includes(step.operation.kind) &&
    !hostStages.includes(step.stage) &&
    (alike.get(kindOf(step)) ?? []).every(({on}) => on === step.on);
  const isOnDown = ({on}: Check): boolean => on !== undefined && down.includes(on);
  const moved = steps.map((step): Step => {
    const substitute = substitutes.get(step.stage);
    const moves = away.includes(step.on) && isForCluster(step);
    if (substitute === undefined || !(moves || step.before.some(isOnDown) || step.after.some(isOnDown))) return step;
    const elsewhere = (check: Check): Check => (isOnDown(check) ? {...check, on: substitute} : check);
    const checks = {before: step.before.map(elsewhere), after: step.after.map(elsewhere)};
    return newStep({...step, ...checks, on: moves ? substitute : step.on});
  });
  return {stages, steps: moved.filter(({on}) => !down.includes(on))};
}

/** The stages without a service of their own, such as the preflight, need Slurm's commands. */
function takesPartIn({phase}: Stage, {services}: ControllerConfig): boolean {
  return services[serviceOfPhase(phase) ?? 'slurm'];
}
