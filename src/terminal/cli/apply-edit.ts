// Edits the configuration file and applies only that change to the cluster.

import type {ActionRequest} from '../../base/core/action-form.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {type LoadedConfig, loadConfig} from '../../engine/config/load.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {editableConfig} from './edit-config.ts';
import {runWithFirstContact} from './first-contact.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import {type CommandOptions, oneConfig} from './options.ts';
import {runFlags} from './run/run-flags.ts';

const changeRequest = {action: 'phases', input: {from: 0, to: 7, scope: 'change'}};

/** The file is written when the plan is confirmed, so `setup` can finish a run that has failed. */
export async function applyEdit(
  io: CliIo,
  options: CommandOptions,
  edit: (text: string, config: ClusterConfig) => string,
  request: Omit<ActionRequest, 'overrides'> = changeRequest,
): Promise<number> {
  const flags = runFlags(options);
  const {path, config} = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const file = await editableConfig(io, path, languageOf(options, io.env));
  const text = edit(file.text, config);
  const confirmed = async (): Promise<void> => (text === file.text ? undefined : file.write(text));
  const invocation = {request: {...request, overrides: flags.overrides}, options, flags, rolling: true, confirmed};
  return runWithFirstContact(io, invocation, {loaded: await loadEdited(io, path, text)});
}

async function loadEdited(io: CliIo, path: string, text: string): Promise<LoadedConfig> {
  try {
    return await loadConfig(path, io.env, text);
  } catch (cause) {
    if (!isHpchaError(cause)) throw cause;
    const what = concat`${t('nothing was changed, because the edited configuration would be invalid:')}\n${cause.what}`;
    throw new HpchaError({code: 'refused', where: path, what, cause});
  }
}
