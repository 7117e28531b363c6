import {controllerNamed, isController, withoutHosts} from '../../config/order.ts';
import type {Finding} from '../../core/finding.ts';
import {applyOverrides} from '../../core/finding.ts';
import type {PlanResult} from '../../core/plan.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import {t} from '../../text/phrases.ts';
import {objection} from '../common-findings.ts';
import {inOrder, insertBefore} from '../compose.ts';
import {hostnames} from '../hostnames.ts';
import {planMaintenance} from '../maintenance.ts';
import {distributionOn, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {allPhases, planSetup} from '../setup.ts';
import type {Context} from './change.ts';
import {objections} from './refusals.ts';
import {
  drained,
  forgetSentinels,
  idleArbitrators,
  pauseSlurm,
  retired,
  shiftsSlurm,
  stillServes,
  timeToAgree,
  withoutRestart,
} from './stages.ts';
import {reshapeVolume} from './volume.ts';

/** Asked again after a failure it plans what is still missing. */
export function planMembers(context: Context): PlanResult {
  const {
    snapshot,
    config,
    input: {comes, goes},
  } = context;
  const target = withoutHosts(config, goes);
  const nodes = new Set(hostnames(config.nodes.compute_nodes.filter((node) => !isController(config, node))));
  const [newcomer, leaver] = [comes, goes].map((hosts) => hosts.find((host) => !nodes.has(host)));
  const isOfControllers = newcomer !== undefined || leaver !== undefined;
  const volume = isOfControllers
    ? reshapeVolume(
        snapshot,
        target,
        goes.flatMap((host) => [host, controllerNamed(config, host)?.ip_address ?? host]),
      )
    : {part: inOrder(), snapshot, blockers: []};
  const away =
    leaver !== undefined && stillServes(snapshot, leaver)
      ? planMaintenance({...context, input: {host: leaver, mode: 'on', hours: 720}})
      : undefined;
  const phased = planSetup({...context, snapshot: volume.snapshot, config: target, input: allPhases});
  const {blockers, accepted} = applyOverrides(
    [...volume.blockers, ...(isOfControllers ? objections(context, target, newcomer, leaver) : [])],
    context.overrides,
  );
  if (blockers.length > 0) return {kind: 'refusal', findings: blockers};
  if (away?.kind === 'refusal') return away;
  if (phased.kind !== 'plan') return phased;
  if (comes.length > 0 && comes.every((host) => distributionOn(snapshot, host) === undefined))
    return {kind: 'refusal', findings: platformNotes(snapshot, config)};

  let whole = insertBefore(
    {...phased.plan, steps: phased.plan.steps.map(isOfControllers ? withoutRestart : (each) => each)},
    /^(?!prepare)/,
    volume.part,
  );
  if (isOfControllers) {
    whole = insertBefore(whole, /^mariadb-restart/, idleArbitrators(target));
    whole = insertBefore(whole, /^redis-restart/, forgetSentinels(target));
  }
  if (leaver !== undefined || (newcomer !== undefined && shiftsSlurm(snapshot, target)))
    whole = insertBefore(whole, /^slurm-(accounting|primary)/, pauseSlurm(context, target));
  const dead = leaver !== undefined && surveyOf(snapshot, leaver) === undefined ? [leaver] : [];
  const [added, removed] = [foldHosts(comes), foldHosts(goes)];
  return {
    kind: 'plan',
    plan: {
      ...phased.plan,
      ...inOrder(
        drained(
          context,
          target,
          goes.filter((host) => nodes.has(host)),
        ),
        isOfControllers ? timeToAgree(snapshot, target) : inOrder(),
        away?.plan ?? inOrder(),
        retired(context),
        whole,
      ),
      action: 'node',
      title:
        removed === ''
          ? t('add {hosts} to the cluster', {hosts: added})
          : added === ''
            ? t('remove {hosts} from the cluster', {hosts: removed})
            : t('replace {old} with {host}', {host: added, old: removed}),
      danger: leaver === undefined ? 'disruptive' : 'destructive',
      mayLose: isOfControllers
        ? t(
            'No data. The cluster cannot tolerate another controller failure until the run finishes. Slurm accepts no new jobs for several seconds; running jobs continue.',
          )
        : phased.plan.mayLose,
      notes: [
        ...[...accepted, ...dead.map((host) => objection('MembersKeepOff', {}, host))].map(
          (each): Finding => ({...each, level: 'warning'}),
        ),
        ...phased.plan.notes,
      ],
      without: dead,
    },
  };
}
