// Plans each phase for the new configuration and for the applied ones, on the same snapshot.

import {type Finding, isOverridden} from '../../base/core/finding.ts';
import {serviceOfPhase} from '../../base/core/service.ts';
import {type Snapshot, withHostReading} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ActionContext, AppliedRevision} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import type {Phase, PhasePart} from '../phase.ts';

export type ComparedPhase = {
  readonly phase: Phase;
  readonly wanted: PhasePart;
  /** One for each applied revision. */
  readonly applied: readonly PhasePart[];
  /**
   * Why the service's present state allows no plan. The parts are then those for hosts without the service, which still
   * show whether the change affects it.
   */
  readonly obstacles: readonly Finding[];
};

type Context = Pick<ActionContext<unknown>, 'snapshot' | 'config' | 'overrides'>;

export function comparePhase(phase: Phase, context: Context, revisions: readonly AppliedRevision[]): ComparedPhase {
  const {snapshot, config, overrides} = context;
  const planOn = (state: Snapshot) => ({
    phase,
    wanted: phase.plan(state, config),
    applied: revisions.map((revision) => phase.plan(withSiteFilesOf(revision, state), revision.config)),
  });
  const real = planOn(snapshot);
  const obstacles = blockersOf(real.wanted, overrides);
  const isCausedByChange = real.applied.some(({kind}) => kind === 'part');
  if (obstacles.length === 0 || isCausedByChange) return {...real, obstacles: []};
  const imagined = planOn(withoutServiceOf(phase, snapshot, config));
  if (imagined.wanted.kind === 'refusal') return {...real, obstacles: []};
  return {phase, wanted: undecided(imagined.wanted), applied: imagined.applied.map(undecided), obstacles};
}

/** The decision to deploy a service for the first time would let the phases of a running cluster overlap. */
function undecided(part: PhasePart): PhasePart {
  return part.kind === 'part' ? {...part, decidedBy: {}} : part;
}

export function blockersOf(part: PhasePart, overrides: readonly string[]): readonly Finding[] {
  return part.kind === 'refusal' ? part.findings.filter((finding) => !isOverridden(finding, overrides)) : [];
}

function withSiteFilesOf({siteFiles}: AppliedRevision, snapshot: Snapshot): Snapshot {
  const unknown = Object.keys(snapshot.siteFiles ?? {}).map((path) => [path, {text: '# unknown\n'}]);
  return {...snapshot, siteFiles: siteFiles ?? Object.fromEntries(unknown)};
}

function withoutServiceOf({number}: Phase, snapshot: Snapshot, config: ClusterConfig): Snapshot {
  const service = serviceOfPhase(number);
  if (service === undefined) return snapshot;
  return hostnames(config.nodes.controllers).reduce(
    (state, host) => withHostReading(state, service, host, {kind: 'none', why: 'not-deployed'}),
    snapshot,
  );
}
