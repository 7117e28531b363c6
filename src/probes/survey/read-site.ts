// Surveys what the site has added to a host: lines in managed files, users, groups and GPUs. Requires root.

import {basename} from 'node:path';
import type {Argv} from '../../base/core/argv.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import {directorySettingsPath} from '../../base/core/people.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {recordedAssociations, sacctmgrRecordDirectory} from '../../base/core/slurm-associations.ts';
import {editableFiles, inProgressDirectory, lastWrittenDirectory} from '../../base/core/written-files.ts';
import {userNames} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {defineCommand} from '../read-kit.ts';
import {deployedPaths, readDeployed} from './read-deployed.ts';
import {groupPaths, readGroups} from './read-groups.ts';
import {readPeople} from './read-people.ts';
import type {SiteReader} from './site-reader.ts';

type SiteFacts = Pick<
  SurveyFacts,
  | 'edited'
  | 'users'
  | 'homes'
  | 'groups'
  | 'people'
  | 'slurmAssociations'
  | 'gpuDevices'
  | 'underWay'
  | 'glusterOpVersion'
  | 'deployedSlurm'
  | 'vipSsh'
  | 'cgroupV1Writable'
>;

const glusterInfo = '/var/lib/glusterd/glusterd.info';

const passwordLinePattern = '^[[:space:]]*[a-z_-]*(pass|password|_auth)[[:space:]]*=';

/** This is not in the sudoers catalogue, because only accounts that may change a host need it. */
export function siteFilesCommand({slurm}: ClusterConfig): ReadCommand {
  return defineCommand(
    'survey-site-files',
    [
      'find',
      ...editableFiles(slurm.prefix),
      lastWrittenDirectory,
      sacctmgrRecordDirectory,
      inProgressDirectory,
      glusterInfo,
      ...groupPaths,
      directorySettingsPath,
      ...deployedPaths,
      '/dev',
      '/dev/dri',
      '-maxdepth',
      '1',
    ],
    {privileged: true, acceptedExitCodes: [0, 1, 2]},
  );
}

/** Exit code 2 means that the file, or our saved copy of it, does not exist. */
function addedLinesCommand(path: string): ReadCommand {
  return defineCommand('survey-added-lines', ['grep', '-avxFf', `${lastWrittenDirectory}/${basename(path)}`, path], {
    privileged: true,
    acceptedExitCodes: [0, 1, 2],
  });
}

/** Rejects if a file cannot be read, because a plan would otherwise overwrite content that was never inspected. */
export async function readSite(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<SiteFacts> {
  const runAsRoot = async (name: string, ...argv: Argv): Promise<string> =>
    (await reader.read(defineCommand(`survey-${name}`, argv, {privileged: true, acceptedExitCodes: [0, 1, 2]}), signal))
      .stdout;
  const files = editableFiles(config.slurm.prefix);
  const names = userNames(config);
  const existingPaths = (await reader.read(siteFilesCommand(config), signal)).stdout.split('\n');
  const edited = await Promise.all(
    files
      .filter((path) => existingPaths.includes(path))
      .map(async (path) => {
        const isCompared = existingPaths.includes(`${lastWrittenDirectory}/${basename(path)}`);
        const text = isCompared
          ? (await reader.read(addedLinesCommand(path), signal)).stdout
          : await runAsRoot('whole-file', 'grep', '-aviE', passwordLinePattern, path);
        const lines = text.split('\n').filter((line) => !/^\s*(#|$|[\w-]*(pass|password|_auth)\s*=)/i.test(line));
        return lines.length === 0 ? [] : [{path, isCompared, text: lines.join('\n')}];
      }),
  );
  const devices = (pattern: RegExp) =>
    existingPaths.filter((path) => pattern.test(path)).sort((a, b) => a.length - b.length || a.localeCompare(b));
  const nvidia = devices(/^\/dev\/nvidia\d+$/);
  const passwd = names.length === 0 ? '' : await runAsRoot('users', 'getent', 'passwd', ...names);
  const accounts = [...passwd.matchAll(/^([^:\n]+):[^:]*:(\d+:\d+):[^:]*:([^:]*):/gm)];
  const site: SiteReader = {host: reader.host, has: (path) => existingPaths.includes(path), run: runAsRoot};
  // Every host has /dev. An empty listing must not make a host count as undeployed.
  const [people, groups, deployed] = await Promise.all([
    readPeople(site, config),
    readGroups(site, config),
    site.has('/dev') ? readDeployed(site, config) : {},
  ]);
  return {
    ...deployed,
    ...(groups && {groups, people}),
    ...(site.has(sacctmgrRecordDirectory) && {slurmAssociations: recordedAssociations(existingPaths)}),
    edited: edited.flat(),
    underWay: existingPaths.filter((path) => path.startsWith(`${inProgressDirectory}/`)).map((path) => basename(path)),
    ...(existingPaths.includes(glusterInfo) && {
      glusterOpVersion: (await runAsRoot('op-version', 'grep', '^operating-version=', glusterInfo)).replaceAll(
        /\D/g,
        '',
      ),
    }),
    gpuDevices: nvidia.length > 0 || !existingPaths.includes('/dev/kfd') ? nvidia : devices(/^\/dev\/dri\/renderD\d+$/),
    users: Object.fromEntries(accounts.map(([, name, numbers]) => [name, numbers])),
    homes: Object.fromEntries(accounts.map(([, name, , home]) => [name, home])),
  };
}
