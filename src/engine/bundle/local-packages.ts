// Lists the directory `packages.local`. The file names give the packages and their versions, so the operator's computer
// needs no dpkg.

import {readdir} from 'node:fs/promises';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {type LocalPackages, parsePackageFile} from '../../base/core/software.ts';
import {t} from '../../base/text/phrases.ts';

/** The whole directory is copied to the hosts, where every user can read it. It may therefore hold nothing else. */
export async function readLocalPackages(directory: string): Promise<LocalPackages> {
  const names = await readdir(directory).catch((error: NodeJS.ErrnoException) => error.code ?? error.message);
  if (typeof names === 'string') return {unreadable: names};
  const other = names.find((name) => parsePackageFile(name) === undefined);
  if (other !== undefined) return {unreadable: t('{file} is not named NAME_VERSION_ARCHITECTURE.deb', {file: other})};
  const files = names.toSorted().flatMap((name) => parsePackageFile(name) ?? []);
  const repeated = files.find(({name}, index) => files[index + 1]?.name === name);
  if (repeated !== undefined)
    return {unreadable: t('it has several files of the package {name}', {name: repeated.name})};
  return files.length === 0 ? {unreadable: t('it contains no package')} : {files};
}

/** Adds the site's own packages to what each host can install. */
export async function withLocalPackages(snapshot: Snapshot, directory: string | undefined): Promise<Snapshot> {
  if (directory === undefined) return snapshot;
  const local = await readLocalPackages(directory);
  const survey = Object.entries(snapshot.hosts.survey).map(
    ([host, reading]) =>
      [host, reading.kind === 'seen' ? {...reading, value: {...reading.value, local}} : reading] as const,
  );
  return {...snapshot, hosts: {...snapshot.hosts, survey: Object.fromEntries(survey)}};
}
