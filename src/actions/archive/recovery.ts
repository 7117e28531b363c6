// The two runs of `restore --all`, whatever it restores from. The first restores the cluster's secrets, before `setup`
// would generate new ones. The second is `setup`, with the data loaded before anything uses it.

import type {Argv} from '../../base/core/argv.ts';
import type {Text} from '../../base/core/message.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {isController} from '../../engine/config/hosts.ts';
import {criticalFinding} from '../common-findings.ts';
import {extendSetup} from '../extension-points.ts';
import {knownVolume} from '../glusterfs/volume-shape.ts';
import {withOfflineBundle} from '../offline-bundle.ts';
import {withLossesStated} from '../outdated-file/losses.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {plannedComputeNodes} from '../platform.ts';
import {progressMarkers, runOnce} from '../progress-markers.ts';
import {allPhases, planSetup} from '../setup.ts';
import {snapshotTimeoutMs} from './backup.ts';
import type {Context} from './restore.ts';

export type RecoverySource = {
  readonly title: Text;
  readonly mayLose: Text;
  /** Marks the `hosts` on which the secrets have been restored. The second run copies them to the other controllers. */
  readonly marker: string;
  readonly hosts: readonly HostName[];
  /** Makes the backup readable on `hosts`. */
  readonly fetch: PlanFragment;
  readonly restoreSecrets: Argv;
  readonly beforeSetup: PlanFragment;
  readonly data: readonly HostStep[];
  readonly afterSetup: PlanFragment;
};

/** A resumed recovery skips the parts that are restored. */
export function restoreStep(on: HostName, what: string, argv: Argv, marker = what): HostStep {
  const title = t('restore {database}', {database: what});
  return {on, title, operation: runOnce(marker, argv), timeoutMs: snapshotTimeoutMs};
}

export function planRecovery(context: Context, source: RecoverySource): PlanResult {
  const {snapshot, config} = context;
  const {title, mayLose, marker, hosts} = source;
  const setup = planSetup({...context, input: allPhases}, marker);
  if (setup.kind !== 'plan') return setup;
  const planFields = withLossesStated(
    {...setup.plan, action: 'restore', title, danger: 'disruptive', mayLose},
    context,
  );
  if (hosts.every((host) => progressMarkers(snapshot, host).includes(marker))) {
    const data = stageFragment('restore-data', t('restore the data'), source.data);
    const deployment = extendSetup(setup.plan, config, {beforeClientsStart: data});
    return {kind: 'plan', plan: {...planFields, ...inSequence(source.beforeSetup, deployment, source.afterSetup)}};
  }
  if (setup.plan.decidedBy['mariadb.row'] !== 'B7' || knownVolume(snapshot, config) !== undefined)
    return {kind: 'refusal', findings: [criticalFinding('RestoreNotBare', {})]};
  const secrets = stageFragment(
    'restore-secrets',
    t('restore {database}', {database: 'secrets'}),
    hosts.map((on) => restoreStep(on, 'secrets', source.restoreSecrets, marker)),
  );
  const stages = inSequence(source.fetch, detachLostVolume(context), secrets);
  return withOfflineBundle({...planFields, continues: true, notes: [], ...stages}, snapshot, config);
}

/**
 * A compute node that survived still has the lost volume mounted. Its client rejects the new volume, whose ID differs,
 * so jobs would start there without their files. The unmount is lazy, because old jobs may have files open.
 */
function detachLostVolume({snapshot, config}: Context): PlanFragment {
  const path = config.storage.gluster.mount_point;
  const title = t('unmount the volume');
  const operation = {
    kind: 'exec',
    argv: ['umount', '--lazy', '--no-canonicalize', path],
    unless: {argv: ['grep', '-qF', ` ${path} fuse.glusterfs `, '/proc/mounts'], expect: {kind: 'exit', codes: [1]}},
  } as const;
  const nodes = plannedComputeNodes(snapshot, config).filter((node) => !isController(config, node));
  return stageFragment(
    'restore-unmount',
    title,
    nodes.map(({hostname}) => ({on: hostname, title, operation})),
  );
}
