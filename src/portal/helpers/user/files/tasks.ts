// Copies, packs and unpacks. The result is built under a temporary name and renamed when it is complete, so a task that
// fails or is cancelled changes nothing.

import {randomBytes} from 'node:crypto';
import {constants, lstatSync} from 'node:fs';
import {mkdir, readFile} from 'node:fs/promises';
import {dirname} from 'node:path';
import {archiveStemOf} from '../../../../base/core/web/file-types.ts';
import {runProcess} from '../../../../base/system/run-process.ts';
import {sleep} from '../../../../base/system/sleep.ts';
import {WebRefusal} from '../../../app/web-refusal.ts';
import {listUserDirectory} from '../../../apps/user-files.ts';
import {isBelow, parsePath, pathOf} from '../../../files/path-rules.ts';
import type {FileTask, TaskReport} from '../../../files/requests.ts';
import {resolveSelection, type Selection, tarOf} from './archive.ts';
import {checkWritable, openDestination, renameNoReplace} from './change.ts';
import {inCleanEnvironment, type Program, removeTree, startProgram} from './programs.ts';
import {openFileParent} from './read-file.ts';
import {type Location, openParent} from './walk.ts';

const reportEveryMs = 1000;
const measureMs = 10_000;
const cleanUpMs = 3_600_000;

type Work = {readonly task: FileTask['task']; readonly source: Selection; readonly target: string};

/** Rejects if the task cannot start. Otherwise it runs while its reports are read, as lines of JSON. */
export async function startTask(location: Location, task: FileTask): Promise<AsyncGenerator<Buffer>> {
  const source = await sourceOf(location, task);
  const destination = await openDestination(location, parsePath(source.path), source.names[0] ?? '', task.to);
  try {
    checkWritable(destination, false);
  } finally {
    await destination.folder.close();
  }
  const target = [...destination.folder.names, destination.name];
  if (source.names.some((name) => isBelow(target, [...parsePath(source.path), name])))
    throw new WebRefusal('folder-into-itself');
  return run({task: task.task, source, target: pathOf(target)});
}

async function sourceOf(location: Location, task: FileTask): Promise<Selection> {
  if (task.task === 'pack') return resolveSelection(location, task);
  const {folder, name} = await (task.task === 'copy' ? openParent : openFileParent)(location, parsePath(task.path));
  await folder.close();
  if (task.task === 'unpack' && archiveStemOf(name) === undefined) throw new WebRefusal('not-an-archive');
  return resolveSelection(location, {path: pathOf(folder.names), names: [name]});
}

async function* run(work: Work): AsyncGenerator<Buffer> {
  const line = (report: TaskReport): Buffer => Buffer.from(`${JSON.stringify(report)}\n`);
  const partial = `${dirname(work.target)}/.hpcha-partial-${randomBytes(8).toString('hex')}`;
  const totalBytes = work.task === 'unpack' ? null : await sizeOf(work.source);
  if (work.task === 'unpack') await mkdir(partial);
  const program = startProgram(programOf(work, partial));
  const exited = new AbortController();
  void program.failure.then(() => exited.abort());
  try {
    let doneBytes = 0;
    do {
      doneBytes = (await bytesWrittenBy(program.pid)) ?? doneBytes;
      yield line({doneBytes, totalBytes});
    } while (await sleep(reportEveryMs, exited.signal));
    const failure = await program.failure;
    if (failure !== undefined) throw failure;
    renameNoReplace(work.task === 'unpack' ? await contentOf(partial) : partial, work.target);
  } finally {
    await program.stop();
    await removeTree(partial, cleanUpMs);
  }
  yield line({path: work.target});
}

/**
 * Nothing is unpacked outside the new, empty directory: tar refuses `..`, removes a leading `/`, and creates the links
 * that lead outside only after all files. Python's zipfile removes `..` and `/`, and creates no links.
 */
function programOf({task, source}: Work, partial: string): Program {
  const file = `${source.path}/${source.names[0]}`;
  if (task === 'pack') return tarOf(source, ['--gzip', `--file=${partial}`]);
  if (task === 'copy') return {argv: ['cp', '-RPT', '--preserve=mode,timestamps,links', '--', file, partial]};
  if (/\.zip$/i.test(file)) return {argv: ['python3', '-I', '-m', 'zipfile', '--extract', file, partial]};
  return {argv: ['tar', '--extract', '--no-unquote', '--warning=none', `--file=${file}`, `--directory=${partial}`]};
}

/** If an archive has one top-level directory, that becomes the target, unless it is read-only and cannot be moved. */
async function contentOf(unpacked: string): Promise<string> {
  const {names, isComplete} = await listUserDirectory(unpacked, 1);
  const only = `${unpacked}/${names[0]}`;
  const facts = isComplete && names.length === 1 ? lstatSync(only, {throwIfNoEntry: false}) : undefined;
  return facts?.isDirectory() === true && (facts.mode & constants.S_IWUSR) !== 0 ? only : unpacked;
}

/** Resolves to null if the entries are too many to be measured quickly. */
async function sizeOf({path, names}: Selection): Promise<number | null> {
  const du = ['du', '--summarize', '--total', '--bytes', '--', ...names.map((name) => `${path}/${name}`)];
  const {stdout, failed} = await runProcess(inCleanEnvironment(du), {timeout: measureMs});
  const total = /(\d+)\ttotal$/.exec(stdout)?.[1];
  return failed || total === undefined ? null : Number(total);
}

/** The kernel's count of written bytes (proc(5)). It is missing once the program has exited. */
async function bytesWrittenBy(pid: number | undefined): Promise<number | undefined> {
  const counters = await readFile(`/proc/${pid}/io`, 'utf8').catch(() => '');
  const written = /^wchar: (\d+)$/m.exec(counters)?.[1];
  return written === undefined ? undefined : Number(written);
}
