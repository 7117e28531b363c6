// The `program` operation installs this build's single executable on a controller. It is uploaded only if the SHA-256
// differs.

import {HpchaError} from '../../../base/core/error.ts';
import type {ProgramOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import {digestCommand, digestTimeoutMs, fileDigest, sendProgram} from '../send-file.ts';
import type {InspectContext, OperationKind} from './contract.ts';

/** Concurrent phases install the same executable. Two uploads to one host would write into the same partial file. */
const uploads = new Map<string, Promise<void>>();

export const programKind: OperationKind<ProgramOperation> = {
  async inspect({path}, context, signal) {
    const wanted = await fileDigest(await localProgram(context));
    const remoteDigest = await context.inspector.inspect(digestCommand(path), {timeoutMs: digestTimeoutMs}, signal);
    const found = remoteDigest.exitCode === 0 ? (remoteDigest.stdout.trim().split(/\s+/)[0] ?? '') : '';
    if (found === wanted) return {needed: false};
    return {needed: true, diff: `${path}: sha256 ${found.slice(0, 12) || 'none'} → ${wanted.slice(0, 12)}\n`};
  },

  async apply({path}, context, signal) {
    const {writer, permit} = context;
    const local = await localProgram(context);
    context.progress(t('uploading the hpcha-tui executable (once per build)'));
    const key = `${writer.host} ${path}`;
    const upload =
      uploads.get(key) ??
      sendProgram(local, {writer, path, part: permit.runId}, permit, signal).finally(() => uploads.delete(key));
    uploads.set(key, upload);
    await upload;
    return {saw: `sha256 ${(await fileDigest(local)).slice(0, 12)}`};
  },
};

async function localProgram({program, inspector}: InspectContext): Promise<string> {
  const source = (await program?.()) ?? {path: null, why: t('this run has no hpcha-tui executable to upload')};
  if (source.path !== null) return source.path;
  throw new HpchaError({
    code: 'missing',
    where: inspector.host,
    what: source.why,
    hint: t('build the executable with npm run package, then run the command again'),
  });
}
