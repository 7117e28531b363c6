// Reads which hosts lack the current revision of the configuration, and which settings were edited on this controller.

import {editedSettingsProgram} from '../../base/core/catch-up.ts';
import type {HostFacts} from '../../base/core/facts/host.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {backlogFile, parseBacklog} from '../../base/core/revisions.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {defineCommand} from '../read-kit.ts';

/** Exit code 2 means that the cluster has no revision yet. */
export const backlogCommand: ReadCommand = defineCommand('revision-backlog', ['grep', '-Hs', '', backlogFile], {
  acceptedExitCodes: [0, 1, 2],
});

export const editedSettingsCommand: ReadCommand = defineCommand('edited-settings', [editedSettingsProgram], {
  privileged: true,
});

/** `listed` is the output of `backlogCommand`. `edited` is absent if the program is missing, or sudo refuses it. */
export async function readRevision(
  listed: string,
  reader: HostReader,
  signal: AbortSignal,
): Promise<HostFacts['revision']> {
  const backlog = parseBacklog(listed.replaceAll(`${backlogFile}:`, ''));
  if (backlog === undefined) return undefined;
  const printed = completeStdout((await reader.readAll([editedSettingsCommand], signal))[0]);
  const edited = [...(printed ?? '').matchAll(/^(\/.*) (\S+)$/gm)].map(([, path = '', name = '']) => ({path, name}));
  return {backlog, ...(typeof printed === 'string' && {edited})};
}
