// Plans `uninstall`, for the whole cluster or for one host that has left it. For such a host, the command
// (cli/uninstall.ts) adds an entry to the configuration in memory, so that the host can be reached.

import type {Finding} from '../../base/core/finding.ts';
import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {isBuiltByOthers} from '../../engine/cluster/ownership.ts';
import {controllerNamed, hostNamed} from '../../engine/config/hosts.ts';
import {isWithin, siteMounts} from '../../engine/config/storage.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {inSequence, noStages} from '../plan-fragment.ts';
import {plannedHosts, surveyOf} from '../platform.ts';
import {platformNotes, platformRefusals, unreachableController} from '../platform-findings.ts';
import {runsAnyService} from '../runs-any-service.ts';
import {planStop} from '../stop.ts';
import {
  detachFromVolume,
  isOtherHost,
  purgeData,
  recordServices,
  removeInstallation,
  requireNoRunningJobs,
  requireNotMember,
  type Uninstallation,
} from './stages.ts';

type Context = ActionContext<InputOf<'uninstall'>>;

/** After a failed run, the same command removes whatever is left. */
export function planUninstall(context: Context): PlanResult {
  const {snapshot, config, input} = context;
  const {host: formerHost, purge} = input;
  const hosts = formerHost === undefined ? hostnames(plannedHosts(snapshot, config)) : [formerHost];
  const uninstallation: Uninstallation = {snapshot, config, hosts, formerHost};
  const findings = blockers(context, hosts);
  if (findings.length > 0) return {kind: 'refusal', findings};
  const isClusterRunning = formerHost === undefined && hosts.some((host) => runsAnyService(snapshot, host));
  const stop = isClusterRunning ? planStop({...context, input: {}}) : undefined;
  if (stop?.kind === 'refusal') return stop;
  const nodes = hosts.filter((host) => host !== formerHost && controllerNamed(config, host) === undefined);
  return {
    kind: 'plan',
    plan: {
      action: 'uninstall',
      title: t('uninstall {target}', {target: formerHost ?? config.cluster.name}),
      danger: 'destructive',
      target: config.cluster.name,
      ...inSequence(
        formerHost === undefined
          ? requireNoRunningJobs(uninstallation)
          : requireNotMember(uninstallation, formerHost, hostNamed(config, formerHost)?.ip_address ?? formerHost),
        recordServices(uninstallation),
        detachFromVolume(uninstallation, nodes),
        stop?.plan ?? noStages,
        removeInstallation(uninstallation),
        purge ? purgeData(uninstallation) : noStages,
      ),
      mayLose: purge
        ? t("All data on {hosts}: users' files on the volume, the databases, the job queue and the secrets.", {
            hosts: compressHostlist(hosts),
          })
        : t('No stored data. The services stay down until setup is run again.'),
      notes: formerHost === undefined ? platformNotes(snapshot, config) : [],
      evidence: fateTable(context),
      decidedBy: {hosts: compressHostlist(hosts), purge},
    },
  };
}

function blockers({snapshot, config, input}: Context, hosts: readonly HostName[]): readonly Finding[] {
  const unreachable = platformRefusals(snapshot, config, []);
  if (unreachable.length > 0) return unreachable;
  if (isBuiltByOthers(snapshot)) return [criticalFinding('UninstallNotOurs', {})];
  const {mount_point, volume_name} = config.storage.gluster;
  const deletesVolume = input.purge && input.host === undefined;
  const backups = [config.backup.path, config.backup.repository];
  const path = backups.find((each) => isWithin(each ?? '', mount_point));
  if (deletesVolume && path !== undefined) return [criticalFinding('UninstallBackupsOnVolume', {path})];
  return hosts.flatMap((host): readonly Finding[] => {
    const survey = surveyOf(snapshot, host);
    if (survey === undefined) return [unreachableController(snapshot, host)];
    if (isOtherHost(survey, host))
      return [criticalFinding('UninstallOtherHost', {found: survey.hostname ?? host}, host)];
    const volumes = survey.glusterVolumes
      .map(({name}) => name)
      .filter((name) => name !== volume_name)
      .join(', ');
    const mayBeOurPool = host === input.host || controllerNamed(config, host)?.services.glusterfs === true;
    return mayBeOurPool && volumes !== '' ? [criticalFinding('UninstallOtherVolumes', {volumes}, host)] : [];
  });
}

function fateTable({config, input}: Context): EvidenceTable {
  const [removed, kept] = [t('removed'), t('kept')];
  const onlyWithPurge = input.purge ? removed : kept;
  return {
    head: [t('result'), t('what setup has added')],
    rows: [
      [removed, t('the units, programs, firewall tables and system settings of hpcha-tui')],
      [removed, t('the mount, and the entries in /etc/fstab and /etc/hosts')],
      [onlyWithPurge, t('the packages and settings of Gluster, MariaDB, Redis, Slurm, nginx, keepalived')],
      [onlyWithPurge, t('the brick {path}', {path: config.storage.gluster.brick_path})],
      [onlyWithPurge, t('the databases, the job queue, the secrets and the certificates')],
      [kept, t('the backups in {path}, the audit log and all other logs', {path: config.backup.path})],
      ...(siteMounts(config).length === 0
        ? []
        : [[kept, t('storage.mounts: the mounts, their /etc/fstab lines and all files on them')]]),
      [kept, t('all other packages, such as chrony, etcd, Prometheus and libraries')],
      [kept, t('accounts, ssh keys, the time zone, copied files, ufw and firewalld rules')],
    ],
  };
}
