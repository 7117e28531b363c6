// The way to a distribution's next release. Everything stops: two series of slurmctld cannot share a state, nor all of MariaDB a cluster.

import {controllerNamed} from '../../config/order.ts';
import {slurmSuccessors} from '../../core/capabilities.ts';
import {releaseBefore} from '../../core/distribution.ts';
import type {PlanResult} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import {t} from '../../text/phrases.ts';
import {converge, shellProgram} from '../command-operations.ts';
import {objection, untried} from '../common-findings.ts';
import {inOrder, part} from '../compose.ts';
import {unmountStep} from '../glusterfs/leave.ts';
import {hostnames} from '../hostnames.ts';
import {plannedHosts, surveyOf} from '../platform.ts';
import {platformNotes} from '../platform-findings.ts';
import {marksOn, once} from '../progress-markers.ts';
import {planStop} from '../stop.ts';
import {timeouts} from '../timeouts.ts';
import type {Context} from './release-context.ts';
import {exportFolder, keeperOf, versionsNow, versionsTable} from './release-context.ts';
import {preparation} from './release-preparation.ts';
import {objections} from './release-refusals.ts';
import {planStart} from './release-start.ts';
import {fetchStep, upgradeStep} from './steps.ts';

const heldUnits = [
  'glusterd',
  'mariadb',
  'garb',
  'redis-server',
  'redis-server@6380',
  'redis-sentinel',
  'slurmctld',
  'slurmdbd',
  'slurmd',
  'keepalived',
  'hpcha-web@',
  'hpcha-gluster-ready',
  'hpcha-gluster-keep-mounted',
].map((name) => `${name}.service`);

export function planRelease(context: Context): PlanResult {
  const {
    snapshot,
    config,
    input: {to, mark},
  } = context;
  const hosts = hostnames(plannedHosts(snapshot, config));
  const has = (name: string) => (host: HostName) => marksOn(snapshot, host).includes(name);
  const old = hosts.filter((host) =>
    has(mark)(host) ? !has('installed')(host) : surveyOf(snapshot, host)?.os.codename !== to,
  );
  if (old.length === 0)
    return hosts.some(has(mark))
      ? planStart(context, hosts)
      : {kind: 'refusal', findings: [objection('UpgradeThere', {to})]};
  const controllers = old.filter((host) => controllerNamed(config, host) !== undefined);
  const isBegun = controllers.length === 0 || hosts.some(has(mark));
  const from = releaseBefore(to) ?? '';
  const far = old.filter((host) => !has(mark)(host) && surveyOf(snapshot, host)?.os.codename !== from);
  const findings =
    far.length > 0
      ? [objection('UpgradeSkipsRelease', {hosts: foldHosts(far), from, to})]
      : isBegun
        ? []
        : objections(context);
  if (findings.length > 0) return {kind: 'refusal', findings, evidence: versionsTable(context)};
  const stop = controllers.every(has('held')) ? undefined : planStop({...context, input: {}});
  if (stop?.kind === 'refusal') return stop;
  const nodes = old.filter((host) => !controllers.includes(host) && !has('held')(host));
  return {
    kind: 'plan',
    plan: {
      action: 'upgrade',
      title: t('upgrade {cluster} to {to}', {cluster: config.cluster.name, to}),
      danger: 'destructive',
      target: config.cluster.name,
      continues: true,
      ...inOrder(
        part(
          'upgrade-fetch',
          t('download the packages'),
          old
            .filter((host) => !has(mark)(host))
            .map((on) =>
              fetchStep(
                on,
                from,
                to,
                isBegun || context.input.emptyQueue ? [] : slurmSuccessors(versionsNow(context)?.slurm ?? ''),
              ),
            ),
        ),
        isBegun ? inOrder() : preparation(context),
        part(
          'upgrade-nodes',
          t('stop slurmd and unmount the volume on the compute nodes'),
          nodes.flatMap((on) => [
            {
              on,
              title: t('stop {unit}', {unit: 'slurmd'}),
              operation: converge('members/retire', 'retire', 'slurmd.service', 'hpcha-gluster-keep-mounted.service'),
            },
            unmountStep(on, config),
          ]),
        ),
        stop?.plan ?? inOrder(),
        part(
          'upgrade-hold',
          t('block all services from starting (before this stage, roll back with start)'),
          old.flatMap((on) => [
            {on, title: t('record the progress'), operation: once(mark)},
            {
              on,
              title: t('block the services from starting, even after a reboot'),
              operation: once(
                'held',
                shellProgram('upgrade/hold', 'hold', config.storage.gluster.mount_point, ...heldUnits),
              ),
            },
          ]),
        ),
        part(
          'upgrade-packages',
          t('upgrade the packages (to roll back, restore the backup on the old release)'),
          old.flatMap((on) => [
            {
              on,
              title: t('switch the APT sources to {to}', {to}),
              operation: once('switched', shellProgram('upgrade/sources', 'switch', from, to)),
              timeoutMs: timeouts.packages,
            },
            upgradeStep(on),
            {
              on,
              title: t('restart services that still run the old version'),
              operation: once('installed', ['systemctl', 'try-restart', 'munge*.service', 'chrony*.service']),
            },
          ]),
        ),
      ),
      mayLose: t(
        'All services are down for 10 to 30 minutes, or longer if Slurm has a large database to convert. After the packages are installed, the only rollback is a restore from the backup.',
      ),
      notes: [
        ...platformNotes(snapshot, config),
        ...(hosts.some((host) => surveyOf(snapshot, host)?.os.id === 'ubuntu') ? [untried] : []),
        ...(context.input.emptyQueue
          ? [
              {
                ...objection('UpgradeForgets', {folder: exportFolder(context)}, keeperOf(config)),
                level: 'warning' as const,
              },
            ]
          : []),
      ],
      evidence: versionsTable(context),
      decidedBy: {to},
    },
  };
}
