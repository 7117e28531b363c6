// Builds steps that create files and directories on a host.

import type {Text} from '../base/core/message.ts';
import type {Step} from '../base/core/plan.ts';
import type {Content} from '../base/core/secret.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import {step} from './step.ts';

/** Writes a file that belongs to root. `marks` are the restarts that become pending if the file changes. */
export function writeStep(
  stage: string,
  on: HostName,
  path: string,
  content: Content,
  marks: readonly string[] = [],
  mode = '0644',
): Step {
  return step({
    stage,
    on,
    title: t('write {path}', {path}),
    operation: {kind: 'file', path, content, mode, owner: 'root', group: 'root', marks},
  });
}

/** A file that belongs to root. `marks` are the restarts that become pending if the file changes. */
export type RootFile = {
  readonly path: string;
  readonly content: Content;
  readonly mode: string;
  readonly marks: readonly string[];
};

export function directoryStep(stage: string, on: HostName, path: string, mode: string, owner = 'root'): Step {
  return step({
    stage,
    on,
    title: t('create the directory {path}', {path}),
    operation: {kind: 'directory', path, mode, owner, group: owner},
  });
}

/** Writes several files in one step, which starts far fewer processes on a busy host. */
export function filesStep(stage: string, on: HostName, title: Text, files: readonly RootFile[]): Step {
  const operation = {kind: 'files', files: files.map((file) => ({...file, owner: 'root', group: 'root'}))} as const;
  return step({stage, on, title, operation});
}
