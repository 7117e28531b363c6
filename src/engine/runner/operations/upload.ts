// The `upload` operation sends changed local files, such as container images and licences, to a host.

import {existsSync} from 'node:fs';
import {readdir, stat} from 'node:fs/promises';
import {join} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import type {UploadOperation} from '../../../base/core/operation.ts';
import {abbreviateList, formatBytes} from '../../../base/core/quantity.ts';
import {t} from '../../../base/text/phrases.ts';
import {sendFile, uploadProgress} from '../send-file.ts';
import {type InspectContext, inspectTimeoutMs, type OperationKind, runOrThrow} from './contract.ts';

type UploadFile = {readonly local: string; readonly path: string; readonly size: number; readonly seconds: number};

export const uploadKind: OperationKind<UploadOperation> = {
  async inspect(upload, context, signal) {
    const items = await changedFiles(upload, context, signal);
    return items.length === 0
      ? {needed: false}
      : {
          needed: true,
          diff: `${abbreviateList(
            items.map(({path, size}) => `${path} (${formatBytes(size)})`),
            20,
          )}\n`,
        };
  },
  async apply(upload, context, signal) {
    const items = await changedFiles(upload, context, signal);
    const report = uploadProgress(
      items.reduce((sum, {size}) => sum + size, 0),
      context,
    );
    let done = 0;
    for (const {local, path, size, seconds} of items) {
      await sendFile(local, {path, mode: upload.mode}, context, (sent) => report(done + sent), signal);
      await runOrThrow(context, ['touch', '-d', `@${seconds}`, path], signal);
      done += size;
    }
    return {};
  },
};

async function changedFiles(
  {source, path, mode, optional}: UploadOperation,
  {inspector}: InspectContext,
  signal: AbortSignal,
): Promise<readonly UploadFile[]> {
  if (optional && !existsSync(source)) return [];
  const items = await listFiles(source, path).catch((cause: Error) => {
    throw new HpchaError({
      code: 'missing',
      where: source,
      what: cause.message,
      hint: t('correct the source path under files: in the configuration file'),
      cause,
    });
  });
  const {stdout, truncated} = await inspector.inspect(
    ['find', '-H', path, '-type', 'f', '-printf', '%s %Ts %m %p\\n'],
    {timeoutMs: inspectTimeoutMs},
    signal,
  );
  if (truncated)
    throw new HpchaError({
      code: 'refused',
      where: path,
      what: t('the directory contains too many files to compare'),
      hint: t('store these files on the shared volume instead'),
    });
  const existing = new Set(stdout.split('\n'));
  return items.filter((item) => !existing.has(`${item.size} ${item.seconds} ${Number(mode)} ${item.path}`));
}

async function listFiles(local: string, path: string): Promise<readonly UploadFile[]> {
  const facts = await stat(local);
  if (!facts.isDirectory())
    return facts.isFile() ? [{local, path, size: facts.size, seconds: Math.floor(facts.mtimeMs / 1000)}] : [];
  return (
    await Promise.all((await readdir(local)).map((name) => listFiles(join(local, name), `${path}/${name}`)))
  ).flat();
}
