// Finds the configuration file: --config, then the working directory, then XDG, then /etc/hpcha.

import {existsSync, readdirSync} from 'node:fs';
import {basename, join} from 'node:path';
import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases/command-line.ts';
import type {Variables} from './substitute.ts';

export const configFileName = 'my_multihead_cluster.yaml';

/** The file to use; when none exists, the first candidate, so that the error names where it was expected. */
export function findConfig(
  given: string | undefined,
  env: Readonly<Record<string, string | undefined>>,
  cwd: string,
): string {
  if (given !== undefined) return given;
  const candidates = [cwd, ...foldersOf(env)].map((folder) => join(folder, configFileName));
  return candidates.find((path) => existsSync(path)) ?? join(cwd, configFileName);
}

function foldersOf(env: Variables): readonly string[] {
  const home = env['XDG_CONFIG_HOME'] ?? (env['HOME'] === undefined ? undefined : join(env['HOME'], '.config'));
  return [...(home === undefined ? [] : [join(home, 'hpcha')]), '/etc/hpcha'];
}

/** `clusters/NAME.yaml` in one of those folders, or `all` of them. HpchaError `usage` where there is none. */
export function clusterFiles(name: string, env: Variables): readonly string[] {
  const folders = foldersOf(env).map((folder) => join(folder, 'clusters'));
  const files = folders.filter(existsSync).flatMap((folder) =>
    readdirSync(folder)
      .filter((file) => file.endsWith('.yaml'))
      .map((file) => join(folder, file)),
  );
  const found = files.filter((file) => name === 'all' || basename(file, '.yaml') === name);
  if (found.length > 0) return found;
  throw new HpchaError({
    code: 'usage',
    where: `${folders[0]}/${name === 'all' ? '*' : name}.yaml`,
    what: t('file not found'),
    ...(files.length > 0 && {
      hint: t('valid values: {names}', {names: files.map((file) => basename(file, '.yaml')).join(', ')}),
    }),
  });
}
