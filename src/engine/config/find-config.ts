// Finds the configuration file: --config, then the working directory, then XDG, then /etc/hpcha.

import {existsSync, readdirSync} from 'node:fs';
import {basename, join} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import type {Variables} from './substitute.ts';

export const configFileName = 'my_multihead_cluster.yaml';

/** If no file exists, returns the first candidate, so that the error can name where it was expected. */
export function findConfig(
  given: string | undefined,
  env: Readonly<Record<string, string | undefined>>,
  cwd: string,
): string {
  if (given !== undefined) return given;
  const candidates = [cwd, ...configDirectories(env)].map((directory) => join(directory, configFileName));
  return candidates.find((path) => existsSync(path)) ?? join(cwd, configFileName);
}

function configDirectories(env: Variables): readonly string[] {
  const home = env['XDG_CONFIG_HOME'] ?? (env['HOME'] === undefined ? undefined : join(env['HOME'], '.config'));
  return [...(home === undefined ? [] : [join(home, 'hpcha')]), '/etc/hpcha'];
}

/** Finds `clusters/NAME.yaml`, or every such file for the name `all`. Throws a usage error if there is none. */
export function clusterFiles(name: string, env: Variables): readonly string[] {
  const directories = configDirectories(env).map((directory) => join(directory, 'clusters'));
  const files = directories.filter(existsSync).flatMap((directory) =>
    readdirSync(directory)
      .filter((file) => file.endsWith('.yaml'))
      .map((file) => join(directory, file)),
  );
  const found = files.filter((file) => name === 'all' || basename(file, '.yaml') === name);
  if (found.length > 0) return found;
  throw new HpchaError({
    code: 'usage',
    where: `${directories[0]}/${name === 'all' ? '*' : name}.yaml`,
    what: t('file not found'),
    ...(files.length > 0 && {
      hint: t('valid values: {names}', {names: files.map((file) => basename(file, '.yaml')).join(', ')}),
    }),
  });
}
