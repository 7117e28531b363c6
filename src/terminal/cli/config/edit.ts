// `config edit`: updates the file from the cluster, opens it in the administrator's editor, and applies the change.

import {existsSync} from 'node:fs';
import {readFile, rm} from 'node:fs/promises';
import {HpchaError} from '../../../base/core/error.ts';
import {runOnTerminal} from '../../../base/system/run-process.ts';
import {t} from '../../../base/text/phrases.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {firstFilled} from '../../../engine/config/substitute.ts';
import {bytesOfText, textOfBytes} from '../../../engine/transport/lossless-text.ts';
import {applyEdit} from '../apply-edit.ts';
import {editableConfig} from '../edit-config.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {type CommandOptions, oneConfig} from '../options.ts';
import {printLines} from './history.ts';
import {pullIntoFile} from './pull.ts';
import {writePrivate} from './write-private.ts';

/** The editor works on a draft, which is kept if the edit does not reach the file. */
export async function runConfigEdit(io: CliIo, options: CommandOptions): Promise<number> {
  if ((await pullIntoFile({...io, stdout: io.stderr}, {...options, json: false})) !== 0) return 1;
  const {file, text} = await editableConfig(
    io,
    findConfig(oneConfig(options), io.env, io.cwd),
    languageOf(options, io.env),
  );
  const draft = unusedDraftPath(file);
  await writePrivate(draft, bytesOfText(text), false);
  try {
    await openEditor(draft, io);
    const edited = textOfBytes(await readFile(draft));
    if (edited !== text) return await applyEdit(io, options, (now) => (now === text ? edited : changedMeanwhile(file)));
    printLines(io.stderr, [t('The file was not changed.')], io, options);
    return 0;
  } finally {
    const left = await readFile(draft);
    if (textOfBytes(left) === text || left.equals(await readFile(file))) await rm(draft);
    else printLines(io.stderr, [t('Your edit was not applied. It is saved in {path}.', {path: draft})], io, options);
  }
}

/** The extension lets the editor recognise YAML. */
function unusedDraftPath(file: string, count = 1): string {
  const path = `${file}.edit${count}.yaml`;
  return existsSync(path) ? unusedDraftPath(file, count + 1) : path;
}

/** As in git, the variable is a shell command, so that it may have options. */
async function openEditor(path: string, {env}: CliIo): Promise<void> {
  const editor = firstFilled(env['VISUAL'], env['EDITOR']) ?? 'vi';
  if (await runOnTerminal(['sh', '-c', `${editor} "$1"`, 'editor', path])) return;
  const what = t('the editor has failed; nothing was applied');
  throw new HpchaError({code: 'command', where: editor, what, hint: t('set VISUAL or EDITOR to another editor')});
}

function changedMeanwhile(file: string): never {
  throw new HpchaError({code: 'refused', where: file, what: t('the file was changed while the editor was open')});
}
