// Plans an action. One that applies the configuration is refused for an outdated file, and records the revision.

import type {ActionContext} from '../../../actions/action.ts';
import {ignoringDeployed} from '../../../actions/outdated-file/deployed.ts';
import {plannerOf} from '../../../actions/registry.ts';
import type {RevisionFacts} from '../../../actions/revisions/facts.ts';
import {withRevisionRecorded} from '../../../actions/revisions/record.ts';
import type {ActionInput} from '../../../base/core/action-form.ts';
import {applyOverrides} from '../../../base/core/finding.ts';
import type {PlanResult} from '../../../base/core/plan.ts';
import type {HostName} from '../../../base/core/service.ts';
import {expandHostlist} from '../../../base/core/slurm-hostlist.ts';
import {siteFilesOf} from './as-applied.ts';
import {type ReviewDeps, reviewRevisions} from './review.ts';
import {withStoredUploads} from './stored-uploads.ts';

export async function planWithRevisions(
  action: string,
  context: ActionContext<ActionInput>,
  {source, ...deps}: Omit<ReviewDeps, 'source' | 'joining'> & {readonly source?: ReviewDeps['source'] | undefined},
  signal: AbortSignal,
): Promise<PlanResult> {
  const {snapshot, input, overrides} = context;
  const planner = plannerOf(action);
  // `start --degraded` only starts services.
  if (source === undefined || !planner.needsDeployed || input['degraded'] === true) return planner.plan(context);
  const [joining = [], leaving = []] = ['comes', 'goes'].map((key) => expandHostlist(String(input[key] ?? '')));
  const review = await reviewRevisions(snapshot, {...deps, source, joining}, signal);
  const {facts, applied, evidence, stored} = review;
  // The hosts of a restored cluster may be others than those of its last revision.
  const isRestore = action === 'restore-cluster';
  const {blockers, accepted} = applyOverrides(isRestore && facts ? [] : review.blockers, overrides);
  if (blockers.length > 0 || facts === undefined)
    return {kind: 'refusal', findings: blockers, ...(evidence && {evidence})};
  const result = planner.plan({
    ...context,
    snapshot: {
      ...ignoringDeployed(snapshot, controllersBehind(facts)),
      ...(stored && {siteFiles: siteFilesOf(stored)}),
    },
    ...(applied && !isRestore && {applied}),
  });
  // The first run of a restore brings the revisions back.
  if (result.kind !== 'plan' || (isRestore && result.plan.continues)) return result;
  const plan = {...result.plan, notes: [...accepted, ...result.plan.notes]};
  // An upgrade within the release installs packages, and applies no edit of the file.
  if (action === 'upgrade' && input['to'] === undefined) return {...result, plan};
  const recorded = withRevisionRecorded(plan, context, facts, leaving.length > 0 && joining.length === 0);
  return stored && source.stored
    ? withStoredUploads(recorded, stored, source.stored.uploads)
    : {...result, plan: recorded};
}

/** Their files still have hosts and settings that the cluster has given up since. */
function controllersBehind({namesOn, recordOn}: RevisionFacts): readonly HostName[] {
  const revisionOn = (host: HostName): number => recordOn.get(host)?.revision ?? 0;
  const controllers = [...namesOn.keys()];
  return controllers.filter((host) => controllers.some((other) => revisionOn(other) > revisionOn(host)));
}
