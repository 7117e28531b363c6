// Reads the templates that one user may see. Users write these files, so a bad one affects only itself, and the work
// for one request is limited.

import type {Stats} from 'node:fs';
import {lstat} from 'node:fs/promises';
import {asPhrase, concat, fillPlaceholders, type Message, type Params, type Text} from '../../base/core/message.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {fieldRules} from '../../base/text/web/field-rules.ts';
import {templateLimits} from '../../base/text/web/template-limits.ts';
import {type App, validateApp} from '../../engine/config/app-schema.ts';
import {filesOfTemplate, listTemplateFiles, maxEntriesPerOwner, offeredId} from './template-files.ts';
import {disguiseFault, shapeFault, type TemplateFault} from './template-rules.ts';
import {readUserFile} from './user-files.ts';

export type SkippedFile = {readonly file: string; readonly fault: Text};
export type StoredTemplate = {readonly id: string; readonly app: App; readonly facts: Stats};
export type Templates = {readonly templates: readonly StoredTemplate[]; readonly skipped: readonly SkippedFile[]};

type Candidate = {readonly id: string; readonly file: string; readonly facts: Stats};

export const maxAppBytes = 64 * 1024;
export const tooLarge = '> 64 KiB';
const maxPerOwner = 200;
/** These keep the catalogue well below the size limit of the helper's response. */
const maxTemplates = 1000;
const maxTotalBytes = 4 * 1024 * 1024;

/** `uid` is that of the reader. With `onlyId`, the directory is not listed, so no other file can interfere. */
export async function readTemplates(folder: string, uid: number, onlyId?: string): Promise<Templates> {
  const {files, isOwnComplete} =
    onlyId === undefined
      ? await listTemplateFiles(folder, uid)
      : {files: filesOfTemplate(folder, onlyId, uid), isOwnComplete: true};
  const skipped: SkippedFile[] = [];
  if (!isOwnComplete)
    skipped.push({file: `${folder}/${uid}/*`, fault: phrase(templateLimits.entries, {maxEntriesPerOwner})});
  const candidates: Candidate[] = [];
  for (const file of files) {
    const id = /\/([0-9a-f]{16})\.json$/.exec(file)?.[1];
    if (id === undefined) continue;
    const facts = await lstat(file).catch(storageError);
    if (typeof facts !== 'string') {
      if (facts.isFile() && isMeantFor(uid, facts)) candidates.push({id: offeredId(id, facts, uid), file, facts});
    } else if (facts !== 'ENOENT' && facts !== 'EACCES') skipped.push({file, fault: facts});
  }
  const {admitted, left} = withinLimits(candidates, uid);
  if (left[0] !== undefined) {
    const fault = phrase(templateLimits.count, {maxPerOwner, maxTemplates, mebibytes: maxTotalBytes / 2 ** 20});
    skipped.push({file: left.length === 1 ? left[0].file : `${left[0].file} (+${left.length - 1})`, fault});
  }
  const templates: StoredTemplate[] = [];
  for (const candidate of admitted) {
    const {app, fault} = await readTemplate(candidate, uid);
    if (app !== undefined) templates.push({id: candidate.id, facts: candidate.facts, app});
    if (fault !== undefined && candidate.facts.uid === uid) skipped.push({file: candidate.file, fault});
  }
  return {templates, skipped};
}

function isMeantFor(uid: number, facts: Stats): boolean {
  const isShared = (facts.mode & 0o040) !== 0 && process.getgroups?.().includes(facts.gid) === true;
  return facts.uid === uid || isShared;
}

/** The reader's own templates are admitted first, and those of the owner who has stored the most are admitted last. */
function withinLimits(candidates: readonly Candidate[], uid: number) {
  const bytesOf = ({facts}: Candidate): number => Math.min(facts.size, maxAppBytes);
  const owners = [...Map.groupBy(candidates, ({facts}) => facts.uid)]
    .map(([owner, files]) => ({files, rank: owner === uid ? -1 : files.reduce((sum, each) => sum + bytesOf(each), 0)}))
    .sort((a, b) => a.rank - b.rank);
  const admitted = new Set<Candidate>();
  let totalBytes = 0;
  for (const candidate of owners.flatMap(({files}) => files.slice(0, maxPerOwner))) {
    totalBytes += bytesOf(candidate);
    if (totalBytes <= maxTotalBytes && admitted.size < maxTemplates) admitted.add(candidate);
  }
  return {
    admitted: candidates.filter((each) => admitted.has(each)),
    left: candidates.filter((each) => !admitted.has(each)),
  };
}

async function readTemplate({file, facts}: Candidate, uid: number): Promise<{app?: App; fault?: Text}> {
  if (facts.size > maxAppBytes) return {fault: tooLarge};
  // Only the bytes that were counted are read. A file that was replaced meanwhile is left to the next request.
  const read = await readUserFile(file, facts.size).catch(storageError);
  if (typeof read === 'string') return {fault: read};
  if (read === null || read.bytes === null || read.facts.uid !== facts.uid) return {};
  const text = read.bytes.toString('utf8');
  // JSON.parse takes linear time and does not recurse, and the schema admits a fixed depth.
  const app = validateApp(() => JSON.parse(text));
  if ('fault' in app) return app;
  const malformed = shapeFault(app);
  if (malformed !== undefined) return {fault: faultText(malformed)};
  // The owner keeps a template that was saved before this rule existed, in order to correct it.
  const disguised = facts.uid === uid ? undefined : disguiseFault(app);
  return disguised === undefined ? {app} : {fault: faultText(disguised)};
}

/** For `catch`: returns the code of an error that concerns one file, such as EIO after a split brain. */
function storageError(thrown: unknown): string {
  const code = systemCode(thrown);
  if (code === undefined) throw thrown;
  return code;
}

function faultText(fault: TemplateFault): Text {
  return concat`${fault.field}: ${phrase(fieldRules[fault.rule], fault)}`;
}

function phrase(message: Message, params: Params): Text {
  return asPhrase({en: fillPlaceholders(message, 'en', params), ko: fillPlaceholders(message, 'ko', params)});
}
