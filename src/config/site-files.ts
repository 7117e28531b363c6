// The local files that the configuration refers to, such as a Slurm prolog: their paths and their contents.

import {readFile, stat} from 'node:fs/promises';
import {resolve} from 'node:path';
import type {Snapshot} from '../core/snapshot.ts';
import {unixText} from './file-text.ts';
import type {ClusterConfig} from './schema.ts';

const slurmKeys = ['prolog', 'epilog', 'job_submit', 'topology'] as const;

/** Their paths count from the configuration file, wherever the command is typed. */
export function withLocalPaths(config: ClusterConfig, folder: string): ClusterConfig {
  const {packages, slurm, web, files} = config;
  const whole = (path: string): string => resolve(folder, path);
  return {
    ...config,
    ...(packages?.offline && {packages: {...packages, offline: whole(packages.offline)}}),
    ...(files && {files: files.map((rule) => ({...rule, source: whole(rule.source)}))}),
    ...(web.nginx_include && {web: {...web, nginx_include: whole(web.nginx_include)}}),
    slurm: {
      ...slurm,
      ...(slurm.include && {include: slurm.include.map(whole)}),
      ...Object.fromEntries(slurmKeys.flatMap((key) => (slurm[key] === undefined ? [] : [[key, whole(slurm[key])]]))),
    },
  };
}

/** Read only for plans: a look must not fail for them. Line ends become those of Unix, or a prolog would not start. */
export async function readSiteFiles({slurm, web}: ClusterConfig): Promise<NonNullable<Snapshot['siteFiles']>> {
  const read = async (path: string) => {
    if ((await stat(path)).size > 1024 * 1024) return {unreadable: '> 1 MiB'};
    return {
      text: unixText(await readFile(path)).replace(/(?<=[^\n])$/, '\n'),
    };
  };
  const paths = [...(slurm.include ?? []), ...slurmKeys.map((key) => slurm[key]), web.nginx_include].filter(
    (path) => path !== undefined,
  );
  return Object.fromEntries(
    await Promise.all(
      paths.map(async (path) => [
        path,
        await read(path).catch((error: NodeJS.ErrnoException) => ({unreadable: error.code ?? error.message})),
      ]),
    ),
  );
}
