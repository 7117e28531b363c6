// Downloads packages with their dependencies into a directory that apt can install from. Bundles and the lab's package
// store both use it.

import {createHash} from 'node:crypto';
import {existsSync, writeFileSync} from 'node:fs';
import {mkdir, readFile, rename, rm, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {isOptionalPackage} from '../../base/core/distribution.ts';
import {HpchaError} from '../../base/core/error.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {t} from '../../base/text/phrases.ts';
import {aptFailure} from './apt-failure.ts';
import {stanzaFields} from './apt-sources.ts';
import type {BundleFile, Manifest} from './manifest.ts';
import {manifestName} from './manifest.ts';

export type Collection = {
  readonly folder: string;
  readonly system: string;
  readonly architecture: string;
  /** In the format of sources.list. */
  readonly sources: string;
  /** Each group is resolved separately, so that conflicting packages can be in the same bundle. */
  readonly groups: readonly (readonly string[])[];
  /** The dpkg status file of the target hosts. Without it, nothing is assumed to be installed. */
  readonly installed?: string;
  /** Also download upgrades for every installed package. */
  readonly upgrade?: true;
  readonly progress?: (doneBytes: number, totalBytes: number) => void;
  readonly signal?: AbortSignal | undefined;
};

type Apt = (program: 'apt-get' | 'apt-cache', ...args: readonly string[]) => Promise<string>;
type Entry = BundleFile & {readonly name: string; readonly version: string; readonly stanza: string};

/** The number of packages per apt call. Progress is reported after each call. */
const batchSize = 25;

/**
 * Existing files with the right checksum are reused, so an interrupted download resumes. bundle.json is written last.
 * Rejects with `missing` for packages that the repositories lack, and with `unreachable` if apt fails.
 */
export async function collectPackages(collection: Collection): Promise<Manifest> {
  const {folder, system, architecture} = collection;
  const work = join(folder, '.apt');
  for (const each of ['lists/partial', 'archives/partial']) await mkdir(join(work, each), {recursive: true});
  await writeFile(join(work, 'sources.list'), collection.sources);
  await writeFile(join(work, 'status'), '');
  const apt = privateApt(collection, work);
  await apt('apt-get', 'update');
  const entries = await resolveDependencies(apt, collection);
  await download(apt, entries, collection, work);
  const index = Buffer.from(
    entries.map(({stanza, file}) => `${stanza.replace(/^Filename: .*/m, `Filename: ./${file}`)}\n\n`).join(''),
  );
  await writeFile(join(folder, 'Packages'), index);
  const manifest: Manifest = {
    format: 1,
    system,
    architecture,
    index: {file: 'Packages', bytes: index.length, sha256: sha256(index)},
    packages: Object.fromEntries(entries.map(({name, stanza: _, ...entry}) => [name, entry])),
  };
  await writeFile(join(work, manifestName), `${JSON.stringify(manifest, null, 1)}\n`);
  await rename(join(work, manifestName), join(folder, manifestName));
  await rm(work, {recursive: true});
  return manifest;
}

async function resolveDependencies(apt: Apt, {groups, upgrade}: Collection): Promise<readonly Entry[]> {
  const known = new Set((await apt('apt-cache', 'pkgnames')).split('\n'));
  const missing = [...new Set(groups.flat())].filter((name) => !known.has(name) && !isOptionalPackage(name));
  if (missing.length > 0)
    throw new HpchaError({
      code: 'missing',
      where: 'bundle',
      what: t('the package repositories do not provide {names}', {names: missing.join(', ')}),
      hint: t('correct the package names, or select a complete mirror with --mirror'),
    });
  const simulate = (names: readonly string[]) =>
    apt(
      'apt-get',
      upgrade ? 'dist-upgrade' : 'install',
      '--simulate',
      '--no-install-recommends',
      ...names.filter((name) => known.has(name)),
    );
  const chosen = (await Promise.all(groups.map(simulate))).flatMap((text) =>
    [...text.matchAll(/^Inst (\S+) (?:\[\S+\] )?\((\S+)/gm)].map(([, name, version]) => `${name}=${version}`),
  );
  const stanzas = (await apt('apt-cache', 'show', ...new Set(chosen))).split('\n\n');
  const entries = stanzas
    .filter((stanza) => /^SHA256:/m.test(stanza))
    .map((stanza): Entry => {
      const field = (key: string): string => stanzaFields(stanza).get(key) ?? '';
      const [name, version] = [field('package'), field('version')];
      // The epoch is dropped, because its colon is invalid on a disk that is formatted for Windows.
      const file = `${name}_${version.replace(/^\d+:/, '')}_${field('architecture')}.deb`;
      return {name, version, file, bytes: Number(field('size')), sha256: field('sha256'), stanza: stanza.trim()};
    });
  return [...new Map(entries.map((entry) => [entry.name, entry])).values()];
}

async function download(
  apt: Apt,
  entries: readonly Entry[],
  {folder, progress}: Collection,
  work: string,
): Promise<void> {
  const pending: Entry[] = [];
  for (const entry of entries) {
    const path = join(folder, entry.file);
    if (!existsSync(path) || sha256(await readFile(path)) !== entry.sha256) pending.push(entry);
  }
  const bytes = (some: readonly Entry[]): number => some.reduce((sum, entry) => sum + entry.bytes, 0);
  for (;;) {
    progress?.(bytes(entries) - bytes(pending), bytes(entries));
    const next = pending.splice(0, batchSize);
    if (next.length === 0) return;
    await apt('apt-get', 'download', ...next.map(({name, version}) => `${name}=${version}`));
    for (const {name, version, file} of next)
      await rename(join(work, `${name}_${version.replace(':', '%3a')}_${file.split('_').at(-1)}`), join(folder, file));
  }
}

/**
 * Runs apt with private lists, cache, status and sources. Of this host's apt setup, only settings such as the proxy
 * apply.
 */
function privateApt({architecture, installed, signal}: Collection, work: string): Apt {
  const settings = {
    'APT::Architecture': architecture,
    'APT::Architectures': architecture,
    'APT::Sandbox::User': 'root',
    'APT::Update::Error-Mode': 'any',
    'Dir::State': work,
    'Dir::State::lists': join(work, 'lists'),
    'Dir::State::status': installed ?? join(work, 'status'),
    'Dir::Cache': work,
    'Dir::Cache::pkgcache': 'pkgcache.bin',
    'Dir::Log': work,
    'Dir::Etc::SourceList': join(work, 'sources.list'),
    'Dir::Etc::SourceParts': '/dev/null',
    'Dir::Etc::Preferences': '/dev/null',
    'Dir::Etc::PreferencesParts': '/dev/null',
    'Acquire::Languages': 'none',
    'Acquire::Retries': '3',
    'Acquire::GzipIndexes': 'false',
    'Debug::NoLocking': 'true',
  };
  writeFileSync(
    join(work, 'apt.conf'),
    ['Pre-Invoke', 'Post-Invoke', 'Post-Invoke-Success'].map((hook) => `#clear APT::Update::${hook};\n`).join(''),
  );
  const options = [
    '-c',
    join(work, 'apt.conf'),
    ...Object.entries(settings).flatMap(([key, value]) => ['-o', `${key}=${value}`]),
  ];
  return async (program, ...args) => {
    const result = await runProcess([program, '-q', ...options, ...args], {
      cwd: work,
      env: {LC_ALL: 'C.UTF-8'},
      ...(signal && {cancelSignal: signal}),
    });
    signal?.throwIfAborted();
    if (result.exitCode === 0) return result.stdout;
    if (result.code === 'ENOENT')
      throw new HpchaError({
        code: 'missing',
        where: 'bundle',
        what: t('{program} is not installed', {program}),
        hint: t('create the bundle on a Debian or Ubuntu host (any release)'),
      });
    const {what, hint} = aptFailure(`${result.stdout}\n${result.stderr}`);
    throw new HpchaError({code: 'unreachable', where: 'bundle', what, hint});
  };
}

function sha256(bytes: Buffer): string {
  return createHash('sha256').update(bytes).digest('hex');
}
