// `bundle`: downloads everything that hosts without Internet access need into one directory.

import {existsSync} from 'node:fs';
import {copyFile, mkdir, writeFile} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import * as z from 'zod';
import {directoryPackages} from '../../actions/people/directory.ts';
import {
  type Distribution,
  debianArch,
  findDistribution,
  isPackageName,
  packageGroups,
  supportedTitles,
} from '../../base/core/distribution.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {byteProgress, formatBytes} from '../../base/core/quantity.ts';
import {appPackages} from '../../base/core/web/apps.ts';
import {bundleText} from '../../base/text/commands.ts';
import {t} from '../../base/text/phrases.ts';
import {archiveKeyring, debianSources, hostMirrors, ubuntuSources} from '../../engine/bundle/apt-sources.ts';
import {collectPackages} from '../../engine/bundle/collect.ts';
import {manifestName} from '../../engine/bundle/manifest.ts';
import {fileDigest} from '../../engine/runner/send-file.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {freshProgram} from './own-program.ts';

const flagsSchema = z.object({
  release: z.string().default(''),
  output: z.string().optional(),
  mirror: z.string().optional(),
  add: z.array(z.string()).default([]),
});

/** Packages that every server has, and that depend on exact versions of libraries which our packages may upgrade. */
const basePackages = [
  'systemd',
  'systemd-sysv',
  'libpam-systemd',
  'libnss-systemd',
  'udev',
  'dbus',
  'openssh-server',
  'python3',
  'perl',
];

/** Rejects with HpchaError: `usage`, `missing` (keyring, package, program), `unreachable`. */
export async function runBundle(io: CliIo, options: CommandOptions): Promise<number> {
  const language = languageOf(options, io.env);
  const {release, output, mirror, add} = flagsSchema.parse({
    ...options,
    add: typeof options['add'] === 'string' ? options['add'].split(',') : [],
  });
  if (release === '')
    throw new HpchaError({
      code: 'usage',
      where: 'bundle',
      what: t('missing required option: {flags}', {flags: '--release'}),
      hint: t('valid values: {names}', {names: supportedTitles.join(', ')}),
    });
  const distribution = findDistribution(release);
  if (distribution === undefined || !supportedTitles.includes(distribution.title))
    throw new HpchaError({
      code: 'usage',
      where: `--release ${release}`,
      what: bundleText(language, 'release', {known: supportedTitles.join(', ')}),
    });
  const invalidName = add.find((name) => !isPackageName(name));
  if (invalidName !== undefined)
    throw new HpchaError({code: 'usage', where: `--add ${invalidName}`, what: bundleText(language, 'name')});
  const {id, title} = distribution;
  const sources = await aptSources(distribution, mirror, language);
  const directory = resolve(io.cwd, output ?? `hpcha-bundle-${id}`);
  await mkdir(directory, {recursive: true}).catch((cause: Error) => {
    throw new HpchaError({code: 'usage', where: '--output', what: cause.message, cause});
  });
  const program = await freshProgram(io.stderr);
  if (program.path === null) throw new HpchaError({code: 'missing', where: 'bundle', what: program.why});
  io.stderr(`${bundleText(language, 'reading', {title})}\n`);
  const manifest = await collectPackages({
    folder: directory,
    system: id,
    architecture: debianArch(process.arch),
    sources,
    groups: [
      ...packageGroups,
      basePackages,
      directoryPackages,
      add,
      ...(options['apps'] === true ? Object.values(appPackages) : []),
    ],
    signal: io.signal,
    progress: (done, total) =>
      io.stderr(`${byteProgress(done, total)}  ${io.stdoutIsTty && done < total ? '\r' : '\n'}`),
  });
  await copyFile(program.path, join(directory, 'hpcha-tui'));
  const packages = Object.values(manifest.packages);
  const own = await Promise.all(
    ['hpcha-tui', manifestName].map(async (file) => ({file, sha256: await fileDigest(join(directory, file))})),
  );
  await writeFile(
    join(directory, 'SHA256SUMS'),
    [...own, manifest.index, ...packages].map(({sha256, file}) => `${sha256}  ${file}\n`).join(''),
  );
  const bytes = packages.reduce((sum, each) => sum + each.bytes, 0);
  const count = packages.length;
  io.stdout(
    `${options.json ? JSON.stringify({schema: 1, folder: directory, system: id, packages: count, bytes}) : bundleText(language, 'done', {count, title, folder: directory, size: formatBytes(bytes)})}\n`,
  );
  return 0;
}

async function aptSources(
  {id, codename}: Distribution,
  mirror: string | undefined,
  language: Language,
): Promise<string> {
  const isDebian = id.startsWith('debian');
  const file = archiveKeyring(isDebian ? 'debian' : 'ubuntu');
  if (!existsSync(file))
    throw new HpchaError({
      code: 'missing',
      where: 'bundle',
      what: bundleText(language, 'keyring', {file}),
      hint: `apt-get install ${isDebian ? 'debian-archive-keyring' : 'ubuntu-keyring'}`,
    });
  if (!isDebian) return ubuntuSources(codename, debianArch(process.arch), mirror);
  const main = mirror?.replace(/\/+$/, '');
  return debianSources(main === undefined ? await hostMirrors() : {main, security: `${main}-security`}, codename);
}
