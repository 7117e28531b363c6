// The local files that the configuration refers to, such as a Slurm prolog: their paths and their contents.

import {readFile, stat} from 'node:fs/promises';
import {resolve} from 'node:path';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {notUtf8, unixText} from './file-text.ts';
import type {KeyPath} from './message.ts';
import type {ClusterConfig} from './schema.ts';

const slurmKeys = ['prolog', 'epilog', 'job_submit', 'topology'] as const;

/** Resolves local paths from the directory of the configuration file rather than the working directory. */
export function withLocalPaths(config: ClusterConfig, directory: string): ClusterConfig {
  return mapLocalPaths(config, (path) => resolve(directory, path));
}

export function mapLocalPaths(config: ClusterConfig, convert: (path: string) => string): ClusterConfig {
  const {packages, slurm, web, files} = config;
  return {
    ...config,
    ...(packages && {
      packages: {
        ...packages,
        ...(packages.offline && {offline: convert(packages.offline)}),
        ...(packages.local && {local: convert(packages.local)}),
      },
    }),
    ...(files && {files: files.map((rule) => ({...rule, source: convert(rule.source)}))}),
    ...(web.nginx_include && {web: {...web, nginx_include: convert(web.nginx_include)}}),
    slurm: {
      ...slurm,
      ...(slurm.include && {include: slurm.include.map((path) => convert(path))}),
      ...Object.fromEntries(slurmKeys.flatMap((key) => (slurm[key] === undefined ? [] : [[key, convert(slurm[key])]]))),
    },
  };
}

/** The files whose text becomes part of a plan, each with the key that names it. */
export function localFiles({slurm, web}: ClusterConfig): readonly {readonly key: KeyPath; readonly path: string}[] {
  return [
    ...(slurm.include ?? []).map((path, index) => ({key: ['slurm', 'include', index], path})),
    ...slurmKeys.map((key) => ({key: ['slurm', key], path: slurm[key]})),
    {key: ['web', 'nginx_include'], path: web.nginx_include},
  ].flatMap(({key, path}) => (path === undefined ? [] : {key, path}));
}

/**
 * The files are read only for planning, so that `status` cannot fail because of them. Line endings are converted to
 * Unix, or a prolog would not start.
 */
export async function readSiteFiles(config: ClusterConfig): Promise<NonNullable<Snapshot['siteFiles']>> {
  const read = async (path: string) => {
    if ((await stat(path)).size > 1024 * 1024) return {unreadable: '> 1 MiB'};
    return siteFileOf(await readFile(path));
  };
  return Object.fromEntries(
    await Promise.all(
      localFiles(config).map(async ({path}) => [
        path,
        await read(path).catch((error: NodeJS.ErrnoException) => ({unreadable: error.code ?? error.message})),
      ]),
    ),
  );
}

export function siteFileOf(bytes: Uint8Array): NonNullable<Snapshot['siteFiles']>[string] {
  const text = unixText(bytes);
  const line = text.split('\n').findIndex((each) => notUtf8.test(each.replace(/(^|\s)#[^\0]*$/, '')));
  if (line >= 0) return {unreadable: `line ${line + 1} is not valid UTF-8; save the file with the encoding UTF-8`};
  return {text: text.replace(/(?<=[^\n])$/, '\n')};
}
