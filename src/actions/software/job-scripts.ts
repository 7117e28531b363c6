// The scripts around each job, which give it a private directory on the node's local disk and the command `module`.

import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {moduleTree} from '../../engine/config/software.ts';
import type {RootFile} from '../file-steps.ts';
import {chains, definesNodes, ourPrograms} from '../health/site-programs.ts';
import {render} from '../render.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {siteSlurmValue} from '../slurm/site-text.ts';
import {scriptsDirectory} from '../web/paths.ts';
import {modulesProfile} from './deploy.ts';

export const jobDirectoryScript = `${scriptsDirectory}/job-directory`;
const epilogWithSite = `${scriptsDirectory}/node-and-site-epilog`;

/** Holds a link to each job's directory, so that a change of `slurm.job_directory` does not affect running jobs. */
const links = '/run/hpcha-jobs';

/** For a setting that the site has made in any form, see site-programs.ts. */
export function jobScriptOptions(snapshot: Snapshot, config: ClusterConfig): Readonly<Record<string, string>> {
  if (definesNodes(snapshot, config)) return {};
  const isUnset = (key: string): boolean => siteSlurmValue(snapshot, config, key) === undefined;
  const wantsDirectory = config.slurm.job_directory !== false;
  const needsTaskProlog = wantsDirectory || moduleTree(config) !== undefined;
  const epilog = config.slurm.epilog === undefined ? ourPrograms.Epilog : epilogWithSite;
  return {
    ...(wantsDirectory && isUnset('Epilog') && {Epilog: epilog}),
    ...(needsTaskProlog && isUnset('TaskProlog') && {TaskProlog: ourPrograms.TaskProlog}),
  };
}

/** A directory is created only if our epilog runs, because nothing else would remove it. */
export function createsJobDirectories(snapshot: Snapshot, config: ClusterConfig): boolean {
  const epilog = jobScriptOptions(snapshot, config)['Epilog'] ?? siteSlurmValue(snapshot, config, 'Epilog') ?? '';
  const isChained = chains(snapshot, config).some(({setting}) => setting === 'Epilog');
  return config.slurm.job_directory !== false && (isChained || epilog.startsWith(`${scriptsDirectory}/`));
}

export function jobScripts(snapshot: Snapshot, config: ClusterConfig): readonly RootFile[] {
  const {job_directory} = config.slurm;
  const parents = typeof job_directory === 'string' ? [job_directory] : ['/tmp', '/var/tmp'];
  const bases = parents.map((parent) => `${parent}/hpcha-jobs`);
  const file = (path: string, template: string, data: object, mode = '0755'): RootFile => ({
    path,
    content: render(`software/${template}`, data),
    mode,
    marks: [],
  });
  const epilog = (path: string, siteProgram: string | null) =>
    file(path, 'node-epilog.sh', {jobDirectory: jobDirectoryScript, siteProgram});
  const taskProlog = (path: string, siteProgram: string | null) =>
    file(path, 'task-prolog.sh', {links, modulesProfile, siteProgram});
  return [
    file(jobDirectoryScript, 'job-directory.sh', {links, bases}),
    file('/etc/tmpfiles.d/hpcha-jobs.conf', 'tmpfiles.conf', {bases}, '0644'),
    epilog(ourPrograms.Epilog, null),
    epilog(epilogWithSite, `${slurmPaths(config).etc}/epilog`),
    taskProlog(ourPrograms.TaskProlog, null),
    ...chains(snapshot, config).flatMap(({setting, path, siteProgram}) => {
      if (setting === 'Epilog') return epilog(path, siteProgram);
      return setting === 'TaskProlog' ? taskProlog(path, siteProgram) : [];
    }),
  ];
}
