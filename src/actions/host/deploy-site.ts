// Steps for what the site configures on its hosts: users with the same UID everywhere, extra packages, and uploaded
// files.

import {crc32} from 'node:zlib';
import {isLoginNode, isSlurmNode, userNames} from '../../config/hosts.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {homesDirectory} from '../../config/storage.ts';
import type {Finding} from '../../core/finding.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {compressHostlist} from '../../core/slurm-hostlist.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import {idempotentProgram} from '../command-operations.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {packageStep} from '../package-step.ts';
import {plannedComputeNodes, plannedHosts, surveyOf} from '../platform.ts';
import {step} from '../step.ts';

/**
 * The arguments of programs/host/users.sh. A group without a configured GID gets one derived from its name, so that
 * hosts which are added later use the same.
 */
function userArgs(config: ClusterConfig): readonly string[] {
  const {users = [], groups = {}} = config;
  const group = (name: string): string => `${name}=${groups[name] ?? 70_000 + (crc32(name) % 30_000)}`;
  const args = users.flatMap(({name, uid, gid = uid, groups: more = []}) =>
    uid === undefined ? [] : `${name}:${uid}:${gid}:${more.map(group).join()}`,
  );
  return args.length === 0 ? [] : [homesDirectory(config), ...args];
}

function userHosts(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  return plannedHosts(snapshot, config)
    .map(({hostname}) => hostname)
    .filter((host) => host !== config.nodes.witness?.hostname);
}

export function siteSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const args = userArgs(config);
  const users = idempotentProgram('host/users', 'add', ...args);
  const hosts = userHosts(snapshot, config);
  const nodes = plannedComputeNodes(snapshot, config);
  const names = (some: readonly {readonly hostname: HostName}[]) => some.map(({hostname}) => hostname);
  const groups = {
    all: hosts,
    compute: names(nodes.filter(isSlurmNode)),
    login: names(nodes.filter(isLoginNode)),
    viz: names(nodes.filter(({node_type}) => node_type === 'viz')),
    controllers: names(config.nodes.controllers),
  };
  const packages = config.packages?.nodes ?? [];
  return [
    ...(args.length === 0 ? [] : hosts.map((on) => step({stage, on, title: t('create the users'), operation: users}))),
    ...(packages.length === 0 ? [] : names(nodes).map((on) => packageStep(stage, on, packages))),
    ...(config.files ?? []).flatMap(({source, to: path, mode, optional = false, nodes: where}) => {
      const chosen = new Set(typeof where === 'string' ? groups[where] : where);
      return hosts
        .filter((on) => chosen.has(on))
        .map((on) =>
          step({
            stage,
            on,
            title: t('copy files to {path}', {path}),
            operation: {kind: 'upload', source, path, mode, optional},
            timeoutMs: backupTimeoutMs,
          }),
        );
    }),
  ];
}

/** Creates the home directories from one controller, after their file system is mounted there. */
export function homeSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const args = userArgs(config);
  return args.length === 0
    ? []
    : [
        step({
          stage,
          on,
          title: t('create the home directories'),
          operation: idempotentProgram('host/homes', 'add', ...args),
        }),
      ];
}

/**
 * An existing UID or GID that differs from the configured one is refused. Users without a configured UID come from a
 * directory service, and are only compared between the hosts.
 */
export function userFindings(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const hosts = userHosts(snapshot, config);
  return userNames(config).flatMap((user): readonly Finding[] => {
    const {uid, gid = uid} = config.users?.find(({name}) => name === user) ?? {};
    const found = Map.groupBy(hosts, (host) => surveyOf(snapshot, host)?.users?.[user] ?? '-');
    const wanted = `${uid}:${gid}`;
    const numbers = [...found].map(([each, on]) => `${compressHostlist(on)} ${each}`).join('; ');
    if (uid === undefined)
      return found.size === 1 && !found.has('-')
        ? []
        : [{code: 'UserDiffers', level: 'warning', where: 'cluster', params: {user, numbers}}];
    return [...found.keys()].every((each) => each === '-' || each === wanted)
      ? []
      : [{code: 'UserNumbersTaken', level: 'critical', where: 'cluster', params: {user, numbers, wanted}}];
  });
}
