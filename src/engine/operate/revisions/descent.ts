// Finds the revision that a copy of the configuration descends from. The file carries no mark of it, so that it can be
// generated, be read-only or live in git. Where the evidence is ambiguous the older revision is chosen, which can only
// cause a refusal.

import {createHash} from 'node:crypto';
import {mkdir} from 'node:fs/promises';
import {dirname, join, relative} from 'node:path';
import {isDeepStrictEqual} from 'node:util';
import {jsonOrUndefined} from '../../../base/core/json.ts';
import {writeDurably} from '../../../base/system/write-durably.ts';
import {attachedPaths, blobId} from '../../config/revisions/attachments.ts';
import {digestsOf, type Origin, type RevisionHeader} from '../../config/revisions/revision.ts';
import {changesLackedBy, type SettingChange, settingChanges} from '../../config/revisions/settings.ts';
import {readOptional} from '../../transport/read-optional.ts';
import type {History} from './history.ts';
import type {WorkingCopy} from './working-copy.ts';

export type Descent = {
  readonly base: number;
  /** The changes since `base` that the copy does not have, and would therefore undo. */
  readonly lacked: readonly SettingChange[];
};

/** How many revisions are compared with a copy of unknown origin. */
const searchedRevisions = 50;

/** The history must have a revision. `state` is the administrator's state directory. */
export async function descentOf(copy: WorkingCopy, history: History, state: string): Promise<Descent> {
  const current = await history.read(history.current);
  if (settingChanges(current.settings, copy.settings).length === 0) {
    await rememberBase(state, copy.origin, current, copy.content.text);
    return {base: current.number, lacked: []};
  }
  const base = (await knownBase(copy, history, state)) ?? (await nearestRevision(copy, history));
  const since = settingChanges((await history.read(base)).settings, current.settings);
  return {base, lacked: changesLackedBy(copy.settings, since)};
}

/** The newest revision that was applied from this file, was pulled into it, or is in its git history. */
async function knownBase(copy: WorkingCopy, {headers, current}: History, state: string): Promise<number | undefined> {
  const digests = digestsOf(copy.content);
  const memory: unknown = jsonOrUndefined((await readOptional(memoryPath(state, copy.origin))) ?? '');
  const isOwn = ({origin}: RevisionHeader): boolean => isDeepStrictEqual(origin, copy.origin);
  const remembered = headers.find(({run}) => run.opId === Reflect.get(Object(memory), 'run'));
  const seen = headers.find((header) => header === remembered || isOwn(header));
  const isAsPulled = seen === remembered && Reflect.get(Object(memory), 'digest') === digests[0];
  // An old copy may have replaced the file since. Undoing only one's own revisions is an ordinary edit.
  const identical = headers.find((header) => isDeepStrictEqual(header.digests, digests));
  const between = headers.filter(
    ({number}) => number > (identical?.number ?? current) && number <= (seen?.number ?? 0),
  );
  const base = !isAsPulled && !between.every(isOwn) ? identical : seen;
  if (base?.number === current) return current;
  const committed = new Set([...digests, ...(await committedDigests(copy))]);
  const inGit = headers.find((header) => header.digests.every((digest) => committed.has(digest)));
  return Math.max(base?.number ?? 0, inGit?.number ?? 0) || undefined;
}

/** Empty if git is not installed, or the file is in no repository. */
async function committedDigests({origin, config}: WorkingCopy): Promise<readonly string[]> {
  const {runProcess} = await import('../../../base/system/run-process.ts');
  const git = (...args: readonly string[]) =>
    runProcess(['git', '-C', dirname(origin.path), '--literal-pathspecs', ...args], {timeout: 10_000});
  const top = await git('rev-parse', '--show-toplevel');
  if (top.failed) return [];
  const paths = [origin.path, ...attachedPaths(config).map(({path}) => path)];
  const inside = paths.filter((path) => !relative(top.stdout, path).startsWith('..'));
  const log = await git(
    'log',
    '-n',
    '1000',
    '-m',
    '--full-history',
    '--format=',
    '--raw',
    '--no-abbrev',
    '--',
    ...inside,
  );
  return log.stdout.match(/\b[0-9a-f]{40}\b/g) ?? [];
}

async function nearestRevision({settings}: WorkingCopy, history: History): Promise<number> {
  let nearest = {number: history.current, distance: Number.POSITIVE_INFINITY};
  for (const {number} of history.headers.slice(0, searchedRevisions)) {
    const distance = settingChanges((await history.read(number)).settings, settings).length;
    if (distance <= nearest.distance) nearest = {number, distance};
  }
  return nearest.number;
}

/** Records that the file, which now has this text, has seen the revision. */
export async function rememberBase(state: string, origin: Origin, {run}: RevisionHeader, text: string): Promise<void> {
  const path = memoryPath(state, origin);
  const record = `${JSON.stringify({format: 1, run: run.opId, digest: blobId(text)})}\n`;
  if ((await readOptional(path)) === record) return;
  await mkdir(dirname(path), {recursive: true, mode: 0o700});
  await writeDurably(path, record);
}

function memoryPath(state: string, {path}: Origin): string {
  return join(state, 'copies', `${createHash('sha256').update(path).digest('hex').slice(0, 32)}.json`);
}
