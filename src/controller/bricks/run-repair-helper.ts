// The helper `repair-bricks`, which does the tasks of programs/glusterfs/repair.sh and wake-removals.sh that read or
// change copies. HPCHA_TASK names the task, and standard input lists its subjects, each followed by a NUL.

import {writeFile} from 'node:fs/promises';
import {hostname} from 'node:os';
import {buffer} from 'node:stream/consumers';
import {HpchaError} from '../../base/core/error.ts';
import {brickAttributes as attributes} from './attributes.ts';
import {isMismatch} from './choose-version.ts';
import {compareCopies, type Difference} from './compare-copies.ts';
import {sizesDiffer} from './decide.ts';
import {listOf, log, pace, setting} from './helper-process.ts';
import {mountedVolume} from './mounted-volume.ts';
import {removeNamelessHandle} from './nameless-handles.ts';
import {type Repair, readVersions, repairDirectories, settleName} from './repair-names.ts';
import {readReplicaSet, readReplicaSets} from './replica-set.ts';
import {responds, withViews} from './views.ts';
import {wakeRemovals} from './wake-removals.ts';
import {type Entry, printable} from './walk.ts';

export async function runRepairBricks(): Promise<number> {
  const task = setting('HPCHA_TASK');
  const run = tasks.get(task);
  if (run === undefined) throw failure(`unknown task ${task}`);
  await run((await buffer(process.stdin)).toString('latin1').split('\0').slice(0, -1));
  return 0;
}

const tasks = new Map<string, (subjects: readonly string[]) => Promise<void>>([
  ['repair', (subjects) => withAllBricks((repair) => repairSubjects(repair, subjects))],
  ['settle', ([path = '', source = '']) => withAllBricks((repair) => settleName(repair, path, source))],
  ['describe', (paths) => withAllBricks((repair) => describe(repair, paths))],
  ['compare', () => withAllBricks(compareSizes)],
  ['wake', wake],
]);

/** A result counts only if every brick was readable from the start to the end. */
async function withAllBricks(work: (repair: Repair) => Promise<void>): Promise<void> {
  const sets = await readReplicaSets(setting('HPCHA_VOLUME'));
  if (sets.length === 0) throw failure('the volume has no replicas');
  await withViews('repair', sets.flat(), async (copies) => {
    const requireAll = async (): Promise<void> => {
      for (const brick of sets.flat()) {
        const copy = copies.find((each) => each.brick === brick);
        if (copy === undefined || !(await responds(copy)))
          throw failure(`cannot read the brick ${brick.host}:${brick.path}. See /run/hpcha/gluster-views/repair/*.log`);
      }
    };
    await requireAll();
    await work({copies, sets, volume: volume(), pace: pace(false), log});
    await requireAll();
  });
}

const volume = () => mountedVolume(setting('HPCHA_VOLUME'), setting('HPCHA_MOUNT'));

/**
 * A subject is a directory, or the GFID of a handle without a name, followed by its former path if that is known.
 * Writes the lists `repaired` and `unrepaired`.
 */
async function repairSubjects(repair: Repair, subjects: readonly string[]): Promise<void> {
  const isDirectory = (subject: string): boolean => subject.startsWith('/');
  const directories = subjects.filter(isDirectory).map((path) => path.replace(/\/$/, ''));
  const outcomes = [...(await repairDirectories(repair, directories))];
  const own = repair.sets.length === 1 ? (await readReplicaSet(setting('HPCHA_VOLUME')))?.own : undefined;
  for (const subject of subjects.filter((each) => !isDirectory(each))) {
    const [gfid = ''] = subject.split('/');
    const path = subject.slice(gfid.length) || `/${gfid}`;
    if (own !== undefined && (await removeNamelessHandle(repair, own, gfid, path)))
      outcomes.push({path, isRepaired: true});
  }
  await writeFile(`${setting('HPCHA_RESULTS')}/repaired`, listOf(outcomes.filter(({isRepaired}) => isRepaired)));
  await writeFile(`${setting('HPCHA_RESULTS')}/unrepaired`, listOf(outcomes.filter(({isRepaired}) => !isRepaired)));
}

/** Prints what each brick has. Writes the paths with a mismatch to the list `mismatched`. */
async function describe({copies}: Repair, paths: readonly string[]): Promise<void> {
  const mismatched: {path: string}[] = [];
  for (const path of paths) {
    const versions = await readVersions(copies, path);
    for (const {copy, type, size, mtimeNs} of versions) {
      const modified = `${new Date(Number(mtimeNs / 1_000_000n)).toISOString().slice(0, 19)}Z`;
      log(`${printable(path)} on ${copy.brick.host}: ${type}, ${size} bytes, modified ${modified}`);
    }
    if (isMismatch(versions)) mismatched.push({path});
  }
  await writeFile(`${setting('HPCHA_RESULTS')}/mismatched`, listOf(mismatched));
}

/** Has the names and sizes that differ healed. Writes their paths to the list `differing`. */
async function compareSizes({copies, sets}: Repair): Promise<void> {
  if (sets.length > 1) throw failure('the volume has several replica sets, whose bricks cannot be compared');
  const [bricks, startedAt] = [copies.map(({brick}) => brick), Date.now()];
  // A file that is being written has no size to compare.
  const readsFile = (entry: Entry): boolean =>
    sizesDiffer(entry, bricks) && entry.versions.every((version) => (version?.mtimeMs ?? 0) < startedAt);
  const dataBricks = bricks.filter(({isArbiter}) => !isArbiter).length;
  const comparison = {copies, dataBricks, flushedAt: undefined, readsFile, attributes, volume: volume()};
  const differences: Difference[] = [];
  for await (const each of compareCopies({...comparison, pace: pace(false)})) differences.push(each);
  await writeFile(`${setting('HPCHA_RESULTS')}/differing`, listOf(differences));
}

async function wake(gfids: readonly string[]): Promise<void> {
  const set = await readReplicaSet(setting('HPCHA_VOLUME'));
  if (set === null || !(await wakeRemovals(set.own, gfids)))
    throw failure('cannot read the local brick. See /run/hpcha/gluster-views/wake/*.log');
  log(`resumed any removal that waited for a disconnected client (files: ${gfids.length})`);
}

function failure(what: string): HpchaError {
  return new HpchaError({code: 'command', where: hostname(), what});
}
