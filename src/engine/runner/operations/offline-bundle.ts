// Uploads the packages that a host needs from an offline bundle.

import {existsSync} from 'node:fs';
import {join} from 'node:path';
import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import {t} from '../../../base/text/phrases.ts';
import {aptFailure} from '../../bundle/apt-failure.ts';
import {type BundleFile, readManifest} from '../../bundle/manifest.ts';
import {fileDigest, sendFile, uploadProgress} from '../send-file.ts';
import type {ApplyContext} from './contract.ts';

export const bundlePath = '/var/cache/hpcha/bundle';

/**
 * The host's own apt decides which packages it needs. Missing or damaged files in the bundle are reported before any of
 * them is sent. Rejects with an HpchaError.
 */
export async function uploadBundlePackages(
  bundleDirectory: string,
  names: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const where = context.writer.host;
  const manifest = await readManifest(bundleDirectory);
  const send = async (files: readonly BundleFile[]): Promise<void> => {
    const invalidFiles: string[] = [];
    for (const {file, sha256} of files)
      if (!existsSync(join(bundleDirectory, file)) || (await fileDigest(join(bundleDirectory, file))) !== sha256)
        invalidFiles.push(file);
    if (invalidFiles.length > 0)
      throw new HpchaError({
        code: 'missing',
        where,
        what: t('missing or damaged in the bundle: {names}', {names: invalidFiles.join(', ')}),
        hint: `hpcha-tui bundle --release ${manifest.system} --output ${bundleDirectory}`,
      });
    const report = uploadProgress(
      files.reduce((sum, {bytes}) => sum + bytes, 0),
      context,
    );
    let done = 0;
    for (const {file, bytes} of files) {
      await sendFile(
        join(bundleDirectory, file),
        {path: `${bundlePath}/${file}`, mode: '0644'},
        context,
        (sent) => report(done + sent),
        signal,
      );
      done += bytes;
    }
  };
  await send([manifest.index]);
  const argv = script('hpcha-bundle-needs', programText('host/bundle-needs.sh'), bundlePath, ...names);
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
