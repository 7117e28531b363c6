// The `program` operation installs this build's single executable on a controller. It is uploaded only if the SHA-256
// differs.

import {HpchaError} from '../../../base/core/error.ts';
import type {ProgramOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import {digestCommand, digestTimeoutMs, fileDigest, sendProgram} from '../send-file.ts';
import {type InspectContext, inspectTimeoutMs, type OperationKind} from './contract.ts';

/** Concurrent phases install the same executable. Two uploads to one host would write into the same partial file. */
const uploads = new Map<string, Promise<void>>();

export const programKind: OperationKind<ProgramOperation> = {
  async inspect({path}, context, signal) {
    const wanted = await fileDigest(await localProgram(context));
    const found = await remoteDigest(path, context, signal);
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

/** Every phase checks the executable. It is read again only if its inode or the time of its last change differs. */
const remoteDigests = new Map<string, string>();

/** Empty if the file does not exist. */
async function remoteDigest(path: string, {inspector}: InspectContext, signal: AbortSignal): Promise<string> {
  const stat = await inspector.inspect(['stat', '-Lc', '%i %s %z', path], {timeoutMs: inspectTimeoutMs}, signal);
  if (stat.exitCode !== 0) return '';
  const key = [inspector.host, path, stat.stdout].join(' ');
  const known = remoteDigests.get(key);
  if (known !== undefined) return known;
  const {exitCode, stdout} = await inspector.inspect(digestCommand(path), {timeoutMs: digestTimeoutMs}, signal);
  if (exitCode !== 0) return '';
  const digest = stdout.trim().split(/\s+/)[0] ?? '';
  remoteDigests.set(key, digest);
  return digest;
}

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
