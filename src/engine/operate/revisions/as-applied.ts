// Turns a stored revision into what a planner compares the new configuration with.

import type {AppliedRevision} from '../../../actions/action.ts';
import {attachedPaths} from '../../config/revisions/attachments.ts';
import {siteFileOf} from '../../config/site-files.ts';
import type {Revision} from './history.ts';
import type {WorkingCopy} from './working-copy.ts';

type Side = Pick<WorkingCopy, 'config' | 'content'>;

export function attachmentAt({config, content}: Side, path: string) {
  const key = attachedPaths(config).find((each) => each.path === path)?.key;
  return content.attachments.find((each) => each.key === key);
}

/** The texts of the files that become part of a plan, as they were when the revision was stored. */
export function siteFilesOf(revision: Side): NonNullable<AppliedRevision['siteFiles']> {
  return Object.fromEntries(
    attachedPaths(revision.config).flatMap(({path, isUpload}) => {
      const content = isUpload ? undefined : attachmentAt(revision, path)?.content;
      return content === undefined ? [] : [[path, siteFileOf(Buffer.from(content, 'base64'))]];
    }),
  );
}

/**
 * The step of an upload names only its source. So an upload whose content has changed gets another source here, and one
 * with the same content gets the source of the new configuration.
 */
export function asApplied(revision: Revision, next: Side): Omit<AppliedRevision, 'hosts'> {
  const files = revision.config.files?.map((rule) => {
    const old = attachmentAt(revision, rule.source);
    const same = next.content.attachments.find(({key, digest}) => key === old?.key && digest === old.digest);
    const source = attachedPaths(next.config).find(({key}) => key === same?.key)?.path;
    return {...rule, source: source ?? `${rule.source}@${revision.number}`};
  });
  return {config: {...revision.config, ...(files && {files})}, siteFiles: siteFilesOf(revision)};
}
