// Plans `restore --all`, which rebuilds the whole cluster on new hosts from a snapshot.

import {controllersOf} from '../../config/order.ts';
import type {Argv} from '../../core/argv.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {everyTime} from '../command-operations.ts';
import {objection} from '../common-findings.ts';
import {inOrder, part} from '../compose.ts';
import {extendSetup} from '../extension-points.ts';
import {knownVolume} from '../glusterfs/deploy-volume.ts';
import {backupProgram} from '../mariadb/backup.ts';
import {fromBundle} from '../offline-bundle.ts';
import {marksCleared, marksOn, once} from '../progress-markers.ts';
import {allPhases, planSetup} from '../setup.ts';
import {snapshotTimeoutMs} from './backup.ts';
import {archiveProgram, archiveTools, archivists, restoreMark} from './deploy.ts';
import type {Context} from './restore.ts';
import {snapshotOf} from './restore.ts';

/** Two runs: the cluster's secrets have to be back before setup would make new ones. */
export function planClusterRestore(context: Context): PlanResult {
  const {snapshot, config, input} = context;
  const from = snapshotOf(input);
  const hosts = archivists(config);
  const [first] = hosts;
  if (first === undefined) return {kind: 'refusal', findings: [objection('BackupNoRepository', {})]};
  const setup = planSetup({...context, input: allPhases}, restoreMark);
  if (setup.kind !== 'plan') return setup;
  const head = {
    ...setup.plan,
    action: 'restore',
    title: t('restore {database} from {name}', {database: config.cluster.name, name: from}),
    danger: 'disruptive',
    mayLose: t('Nothing, because these hosts hold no cluster yet. Jobs that were pending in the snapshot will run.'),
  } as const;
  const back = (on: HostName, what: string, argv: Argv = [archiveProgram, what]) => ({
    on,
    title: t('restore {database}', {database: what}),
    operation: once(what, argv),
    timeoutMs: snapshotTimeoutMs,
  });
  if (hosts.every((host) => marksOn(snapshot, host).includes(restoreMark))) {
    const data = part('restore-data', t('restore the data'), [
      back(first, 'files'),
      back(first, 'mariadb', [backupProgram, 'restore', 'fetched']),
      back(first, 'accounts'),
      ...(['redis', 'slurm'] as const)
        .filter((service) => controllersOf(config, service).length > 0)
        .map((service) => back(first, service)),
    ]);
    return {
      kind: 'plan',
      plan: {
        ...head,
        ...inOrder(extendSetup(setup.plan, config, {beforeClientsStart: data}), marksCleared(hosts)),
      },
    };
  }
  if (setup.plan.decidedBy['mariadb.row'] !== 'B7' || knownVolume(snapshot, config) !== undefined)
    return {kind: 'refusal', findings: [objection('RestoreNotBare', {})]};
  return fromBundle(
    {
      ...head,
      continues: true,
      notes: [],
      ...inOrder(
        archiveTools(config, hosts, []),
        part(
          'archive-fetch',
          t('fetch the snapshot'),
          hosts.map((on) => ({
            on,
            title: t('fetch the snapshot'),
            ...everyTime([archiveProgram, 'fetch', from]),
            timeoutMs: snapshotTimeoutMs,
          })),
        ),
        part(
          'restore-secrets',
          t('restore {database}', {database: 'secrets'}),
          hosts.map((on) => ({...back(on, 'secrets'), operation: once(restoreMark, [archiveProgram, 'secrets'])})),
        ),
      ),
    },
    snapshot,
    config,
  );
}
