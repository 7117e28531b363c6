// The stages of `uninstall`. plan.ts gives their order.

import {type Argv, script} from '../../base/core/argv.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {ExecOperation} from '../../base/core/operation.ts';
import {probeUser} from '../../base/core/probe-user.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {mariadbDefaultsFile} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {isWithin} from '../../engine/config/storage.ts';
import {exitsZero, idempotentProgram, shellProgram, verifyCommand} from '../command-operations.ts';
import {hostsFiles} from '../host/deploy-hosts-file.ts';
import {arbitratorGroup} from '../mariadb/tls.ts';
import {sshdStep} from '../people/access.ts';
import {leaveDirectoryStep} from '../people/directory.ts';
import {type HostStep, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {slurmControl} from '../slurm/control.ts';
import {mungeUnit} from '../slurm/deploy-munge.ts';
import {removePamAdoptStep} from '../slurm/deploy-pam-adopt.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {removeSoftwareStep} from '../software/deploy.ts';
import {timeouts} from '../timeouts.ts';
import {account as webAccount} from '../web/paths.ts';
import {type InstalledService, installedServices, ownData, ownFiles, ownSecrets} from './inventory.ts';

export type Uninstallation = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly hosts: readonly HostName[];
  /** The one host in `hosts` if it has left the cluster. Its former role is unknown. */
  readonly formerHost: HostName | undefined;
};

/** Deleting a large brick visits every file. */
const deleteTimeoutMs = 6 * 3_600_000;

/** A mistyped or reassigned IP address must not lead to the deletion of another host's files. */
export function isOtherHost({hostname}: SurveyFacts, host: HostName): boolean {
  return shortName(hostname ?? host).toLowerCase() !== shortName(host).toLowerCase();
}

function servicesOn(
  on: HostName,
  {config, formerHost}: Pick<Uninstallation, 'config' | 'formerHost'>,
): readonly InstalledService[] {
  const mayHaveAnyService = on === formerHost || controllerNamed(config, on) !== undefined;
  return installedServices(config).filter(({isAlsoOnNodes}) => mayHaveAnyService || isAlsoOnNodes);
}

function serviceNamed(config: ClusterConfig, name: string): InstalledService {
  const service = installedServices(config).find((each) => each.name === name);
  if (service === undefined) throw new Error(`uninstall knows no service ${name}`);
  return service;
}

/** Guards an operation on a service's packages, units or data, which may be the site's own on this host. */
function onlyIfOurs({name, evidence}: InstalledService, operation: ExecOperation): ExecOperation {
  const guarded = (argv: Argv): Argv => shellProgram('uninstall/if-ours', 'run', name, ...evidence, '--', ...argv);
  return {...operation, argv: guarded(operation.argv), unless: exitsZero(guarded(operation.unless.argv))};
}

export function requireNoRunningJobs({snapshot, config}: Uninstallation): PlanFragment {
  const on = slurmControl(snapshot, config).inControl;
  const title = t('check that no job is running');
  const operation = verifyCommand(shellProgram('slurm/no-running-jobs', slurmPaths(config).bin));
  return stageFragment('uninstall-check', title, on === undefined ? [] : [{on, title, operation}]);
}

/** The operator's file may be older than the cluster. Every member is listed in /etc/hosts on the controllers. */
export function requireNotMember({config}: Uninstallation, host: HostName, address: string): PlanFragment {
  const title = t('check that {host} is no longer a member', {host});
  const isAbsent =
    '! sed -n "/^# BEGIN hpcha cluster/,/^# END hpcha cluster/p" /etc/hosts | grep -wF "$1" ||' +
    ' { echo "$1 is still a member of the cluster. Use the current configuration file." >&2; exit 1; }';
  const operation = verifyCommand(script('hpcha-not-member', isAbsent, address));
  const steps = config.nodes.controllers.map(({hostname: on}) => ({on, title, operation}));
  return stageFragment('uninstall-check', title, steps);
}

export function recordServices(uninstallation: Uninstallation): PlanFragment {
  const steps = uninstallation.hosts.flatMap((on) =>
    servicesOn(on, uninstallation).map(({name, evidence}) => ({
      on,
      title: t('record whether setup has configured {service}', {service: name}),
      operation: idempotentProgram('uninstall/if-ours', 'record', name, ...evidence),
    })),
  );
  return stageFragment('uninstall-record', t('find the services that setup has configured'), steps);
}

/** The unmount fails while a process uses the volume, and the controllers are then left untouched. */
export function detachFromVolume({config}: Uninstallation, hosts: readonly HostName[]): PlanFragment {
  const disable = idempotentProgram('uninstall/service', 'apply', 'disable', 'slurmd.service');
  const steps = hosts.flatMap((on) => [
    {on, title: t('stop and disable slurmd'), operation: onlyIfOurs(serviceNamed(config, 'slurm'), disable)},
    stopOwnUnitsStep(on),
    unmountStep(on, config),
  ]);
  return stageFragment('uninstall-nodes', t('stop slurmd and unmount the volume on the compute nodes'), steps);
}

function stopOwnUnitsStep(on: HostName): HostStep {
  const operation = idempotentProgram('uninstall/stop-own-units', 'apply');
  return {on, title: t('stop the units of hpcha-tui'), operation};
}

function unmountStep(on: HostName, config: ClusterConfig): HostStep {
  const path = config.storage.gluster.mount_point;
  const isNotMounted = script('hpcha-unmounted', '! grep -qF " $1 fuse.glusterfs " /proc/mounts', path);
  return {
    on,
    title: t('unmount the volume'),
    operation: {kind: 'exec', argv: shellProgram('glusterfs/unmount', path), unless: exitsZero(isNotMounted)},
  };
}

/** Our units restart and remount, so they stop first. */
export function removeInstallation(uninstallation: Uninstallation): PlanFragment {
  const {config, hosts} = uninstallation;
  const steps = hosts.flatMap((on) => [
    stopOwnUnitsStep(on),
    unmountStep(on, config),
    removePamAdoptStep(on),
    removeSoftwareStep(on),
    leaveDirectoryStep(on),
    {on, ...sshdStep([], [], false)},
    ...servicesOn(on, uninstallation).map((service) => ({
      on,
      title: t('stop and disable {service}', {service: service.name}),
      operation: onlyIfOurs(service, idempotentProgram('uninstall/service', 'apply', 'disable', ...service.units)),
    })),
    {
      on,
      title: t('delete the units, programs and system settings of hpcha-tui'),
      operation: idempotentProgram('uninstall/delete', 'apply', ...ownFiles),
    },
    {
      on,
      title: t('revert /etc/hosts, /etc/fstab and the firewall'),
      operation: idempotentProgram(
        'uninstall/revert-edits',
        'apply',
        config.storage.gluster.mount_point,
        ...hostsFiles(true),
        mariadbDefaultsFile,
      ),
    },
  ]);
  return stageFragment('uninstall-remove', t('remove the installation'), steps);
}

/** This is a stage of its own, so that no data is deleted unless the installation was removed from every host. */
export function purgeData(uninstallation: Uninstallation): PlanFragment {
  const steps = uninstallation.hosts.flatMap((on): readonly HostStep[] => [
    ...deleteBrickSteps(on, uninstallation),
    ...servicesOn(on, uninstallation).flatMap((service) => purgeServiceSteps(on, service)),
    ...[webAccount, probeUser.name].map(
      (account): HostStep => ({
        on,
        title: t('delete the account {account}', {account}),
        operation: {
          kind: 'exec',
          argv: ['userdel', account],
          unless: {argv: ['getent', 'passwd', account], expect: {kind: 'exit', codes: [2]}},
        },
      }),
    ),
    {
      on,
      title: t("delete the group that can read the arbitrator's key"),
      operation: {
        kind: 'exec',
        argv: ['groupdel', arbitratorGroup],
        unless: {argv: ['getent', 'group', arbitratorGroup], expect: {kind: 'exit', codes: [2]}},
      },
    },
    {
      on,
      title: t('delete the secrets and the state of hpcha-tui'),
      operation: idempotentProgram('uninstall/delete', 'apply', ...ownData),
      timeoutMs: deleteTimeoutMs,
    },
  ]);
  return stageFragment('uninstall-purge', t('delete the packages and the data'), steps);
}

/** A wrong `brick_path` must not cost a directory of the site, so only a directory that Gluster has used is deleted. */
function deleteBrickSteps(on: HostName, {snapshot, config}: Uninstallation): readonly HostStep[] {
  if (surveyOf(snapshot, on)?.brick !== 'volume') return [];
  return deleteSteps(on, serviceNamed(config, 'glusterfs'), [config.storage.gluster.brick_path]);
}

function purgeServiceSteps(on: HostName, service: InstalledService): readonly HostStep[] {
  const {name, packages, secrets = []} = service;
  const data = [...service.data, ...secrets.filter((path) => !service.data.some((each) => isWithin(path, each)))];
  const purge = {
    on,
    title: t('purge the packages of {service}', {service: name}),
    operation: onlyIfOurs(service, idempotentProgram('uninstall/service', 'apply', 'purge', ...packages)),
    timeoutMs: timeouts.packages,
  };
  return [purge, ...deleteSteps(on, service, data)];
}

function deleteSteps(on: HostName, service: InstalledService, paths: readonly string[]): readonly HostStep[] {
  if (paths.length === 0) return [];
  const operation = onlyIfOurs(service, idempotentProgram('uninstall/delete', 'apply', ...paths));
  return [{on, title: t('delete {paths}', {paths: paths.join(', ')}), operation, timeoutMs: deleteTimeoutMs}];
}

/** For a host that leaves the cluster, and whose other services are stopped. Its data stays. */
export function deleteSecretsSteps(on: HostName, config: ClusterConfig): readonly HostStep[] {
  // A running munged would go on issuing credentials with the key in its memory.
  const stopMunge = idempotentProgram('uninstall/service', 'apply', 'disable', mungeUnit);
  return [
    {
      on,
      title: t('stop and disable {service}', {service: 'munge'}),
      operation: onlyIfOurs(serviceNamed(config, 'slurm'), stopMunge),
    },
    ...servicesOn(on, {config, formerHost: undefined}).flatMap((each) => deleteSteps(on, each, each.secrets ?? [])),
    {
      on,
      title: t('delete the secrets of hpcha-tui'),
      operation: idempotentProgram('uninstall/delete', 'apply', ...ownSecrets),
    },
    leaveDirectoryStep(on),
  ];
}
