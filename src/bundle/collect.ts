// Fetches packages with all that they depend on into a folder that apt can install from: a bundle, and the lab's package store.

import {createHash} from 'node:crypto';
import {existsSync, writeFileSync} from 'node:fs';
import {mkdir, readFile, rename, rm, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {execa} from 'execa';
import {isOptionalPackage} from '../core/distribution.ts';
import {HpchaError} from '../core/error.ts';
import {t} from '../text/phrases.ts';
import {aptFailure} from './apt-failure.ts';
import {stanzaFields} from './apt-sources.ts';
import type {BundleFile, Manifest} from './manifest.ts';
import {manifestName} from './manifest.ts';

export type Collection = {
  readonly folder: string;
  readonly system: string;
  readonly architecture: string;
  /** As sources.list has them. */
  readonly sources: string;
  /** Each is resolved by itself, so that groups which exclude each other can stand side by side. */
  readonly groups: readonly (readonly string[])[];
  /** dpkg's status file of the machines, where it is known; else they are taken to have nothing. */
  readonly installed?: string;
  /** Also the newer versions of all that is installed. */
  readonly upgrade?: true;
  readonly progress?: (doneBytes: number, totalBytes: number) => void;
  readonly signal?: AbortSignal | undefined;
};

type Apt = (program: 'apt-get' | 'apt-cache', ...words: readonly string[]) => Promise<string>;
type Entry = BundleFile & {readonly name: string; readonly version: string; readonly stanza: string};

/** So many packages in one call of apt: the steps of the progress bar. */
const batch = 25;

/**
 * Files that are there with the archive's checksum are kept, so an interrupted collection goes on. bundle.json comes last.
 * Rejects with HpchaError: `missing` names the packages that the sources lack, `unreachable` has apt's own reason.
 */
export async function collectPackages(wanted: Collection): Promise<Manifest> {
  const {folder, system, architecture} = wanted;
  const work = join(folder, '.apt');
  for (const each of ['lists/partial', 'archives/partial']) await mkdir(join(work, each), {recursive: true});
  await writeFile(join(work, 'sources.list'), wanted.sources);
  await writeFile(join(work, 'status'), '');
  const apt = privateApt(wanted, work);
  await apt('apt-get', 'update');
  const entries = await closure(apt, wanted);
  await download(apt, entries, wanted, work);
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

async function closure(apt: Apt, {groups, upgrade}: Collection): Promise<readonly Entry[]> {
  const known = new Set((await apt('apt-cache', 'pkgnames')).split('\n'));
  const lacking = [...new Set(groups.flat())].filter((name) => !known.has(name) && !isOptionalPackage(name));
  if (lacking.length > 0)
    throw new HpchaError({
      code: 'missing',
      where: 'bundle',
      what: t('the package repositories do not provide {names}', {names: lacking.join(', ')}),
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
      // Without the epoch's colon: the folder may travel on a disk formatted for Windows.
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
  const open: Entry[] = [];
  for (const entry of entries) {
    const path = join(folder, entry.file);
    if (!existsSync(path) || sha256(await readFile(path)) !== entry.sha256) open.push(entry);
  }
  const bytes = (some: readonly Entry[]): number => some.reduce((sum, entry) => sum + entry.bytes, 0);
  for (;;) {
    progress?.(bytes(entries) - bytes(open), bytes(entries));
    const next = open.splice(0, batch);
    if (next.length === 0) return;
    await apt('apt-get', 'download', ...next.map(({name, version}) => `${name}=${version}`));
    for (const {name, version, file} of next)
      await rename(join(work, `${name}_${version.replace(':', '%3a')}_${file.split('_').at(-1)}`), join(folder, file));
  }
}

/** apt with lists, cache, status and sources of its own: this machine's are neither read nor touched (its proxy settings are). */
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
  return async (program, ...words) => {
    const result = await execa(program, ['-q', ...options, ...words], {
      cwd: work,
      env: {LC_ALL: 'C.UTF-8'},
      reject: false,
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
