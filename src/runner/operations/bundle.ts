// Brings a machine those packages of a bundle that it lacks for an installation.

import {existsSync} from 'node:fs';
import {join} from 'node:path';
import {programText} from '../../assets.ts';
import type {BundleFile} from '../../bundle/manifest.ts';
import {readManifest} from '../../bundle/manifest.ts';
import {aptFailure} from '../../core/apt-failure.ts';
import {script} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import {copyProgress, digestOf, sendFile} from '../send-file.ts';
import type {ApplyContext} from './contract.ts';

export const bundlePlace = '/var/cache/hpcha/bundle';

/** Its own apt says which. Rejects with HpchaError; files that are missing or damaged here are named before any is sent. */
export async function bringPackages(
  folder: string,
  names: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const where = context.writer.host;
  const manifest = await readManifest(folder);
  const send = async (files: readonly BundleFile[]): Promise<void> => {
    const bad: string[] = [];
    for (const {file, sha256} of files)
      if (!existsSync(join(folder, file)) || (await digestOf(join(folder, file))) !== sha256) bad.push(file);
    if (bad.length > 0)
      throw new HpchaError({
        code: 'missing',
        where,
        what: `missing or damaged in the bundle: ${bad.join(', ')}`,
        hint: `hpcha-tui bundle --release ${manifest.system} --output ${folder}`,
      });
    const tell = copyProgress(
      files.reduce((sum, {bytes}) => sum + bytes, 0),
      context,
    );
    let done = 0;
    for (const {file, bytes} of files) {
      await sendFile(
        join(folder, file),
        {path: `${bundlePlace}/${file}`, mode: '0644'},
        context,
        (sent) => tell(done + sent),
        signal,
      );
      done += bytes;
    }
  };
  await send([manifest.index]);
  const argv = script('hpcha-bundle-needs', programText('host/bundle-needs.sh'), bundlePlace, ...names);
  const {exitCode, stdout, stderr} = await context.writer.run(
    argv,
    context.permit,
    {timeoutMs: context.timeoutMs},
    signal,
  );
  if (exitCode !== 0) throw new HpchaError({code: 'command', where, ...aptFailure(`${stdout}\n${stderr}`)});
  const needed = [...stdout.matchAll(/^Inst (\S+)/gm)].flatMap(([, name = '']) => manifest.packages[name] ?? []);
  await send(needed.filter(({sha256}) => !stdout.includes(sha256)));
}
