// An administrator's copy of the configuration, with the files that it refers to.

import {realpath} from 'node:fs/promises';
import {hostname} from 'node:os';
import {basename, dirname, join} from 'node:path';
import {HpchaError} from '../../../base/core/error.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {type Attachment, attachedPaths, readAttachments} from '../../config/revisions/attachments.ts';
import {configOf, type Origin, type RevisionContent} from '../../config/revisions/revision.ts';
import {type Settings, settingsOf} from '../../config/revisions/settings.ts';
import {type ConfigSource, revealedVariables} from '../../config/revisions/source.ts';
import type {ClusterConfig} from '../../config/schema.ts';

export type WorkingCopy = {
  readonly origin: Origin;
  readonly content: RevisionContent;
  readonly config: ClusterConfig;
  readonly settings: Settings;
};

export async function originOf(path: string): Promise<Origin> {
  return {host: hostname(), path: join(await realpath(dirname(path)), basename(path))};
}

/** A file that this administrator does not have, such as a large image, counts as unchanged since `known`. */
export async function readWorkingCopy(
  source: ConfigSource,
  text: Secret,
  known: readonly Attachment[] = [],
): Promise<WorkingCopy> {
  const written = {text: text.reveal(), variables: revealedVariables(source), attachments: []};
  const config = configOf(written, source.path);
  if (config === undefined) throw new HpchaError({code: 'bug', where: source.path, what: 'a loaded text is invalid'});
  const available = [...(await readAttachments(config)), ...known];
  const attachments = attachedPaths(config).flatMap(({key}) => available.find((each) => each.key === key) ?? []);
  const content = {...written, attachments};
  return {origin: await originOf(source.path), content, config, settings: settingsOf(config, attachments)};
}
