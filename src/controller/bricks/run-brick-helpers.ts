// The helpers `hold-brick`, `settle-bricks` and `compare-bricks` (docs/development/volume.md#a-power-failure).

import {existsSync} from 'node:fs';
import {rm, stat, writeFile} from 'node:fs/promises';
import {comparisonFailedFile, differingFile, repairedFile, unsettledFile} from '../../base/core/brick-comparison.ts';
import {sleep} from '../../base/system/sleep.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {brickAttributes as attributes} from './attributes.ts';
import {compareCopies, type Difference} from './compare-copies.ts';
import {stopWarningClients, warnClients} from './heal-index.ts';
import {listOf, log, pace, Superseded, setting, untilSuperseded} from './helper-process.ts';
import {holdBrick} from './hold-brick.ts';
import {markSuspects} from './mark-suspects.ts';
import {mountedVolume} from './mounted-volume.ts';
import {type Brick, type ReplicaSet, readReplicaSet} from './replica-set.ts';
import {takeTurns} from './take-turns.ts';
import {glusterdState, isConnected, isMounted, responds, withViews} from './views.ts';
import {type Copy, printable} from './walk.ts';

const maxLoggedPaths = 100;
const maxTurnWaitMs = 600_000;

/** Runs before glusterd after an unclean boot. */
export async function runHoldBrick(): Promise<number> {
  const set = await ownReplicaSet();
  if (set === null) return 0;
  const flushedAt = (await stat(unsettledFile)).mtimeMs;
  const own = {brick: set.own, root: set.own.path};
  log(`The brick may have lost what it received after ${new Date(flushedAt).toISOString()}.`);
  await warnClients(own.root);
  const outcome = await holdBrick(set, {
    mark: (enough) =>
      withViews(
        'hold',
        set.bricks.filter((brick) => brick !== set.own),
        async (peers) =>
          enough(peers.map(({brick}) => brick)) &&
          whileConnected(peers, async () => {
            log(
              `Entries marked for a heal onto this brick: ${await markSuspects({own, peers, flushedAt, attributes})}`,
            );
          }),
      ),
    isHostUp: async (brick) => (await glusterdState(brick)) !== 'unreachable',
    operationRuns: () => existsSync('/run/hpcha/op.json'),
    pause: async () => void (await sleep(500)),
    now: () => performance.now(),
  });
  if (outcome === 'unmarked') log('The other bricks have no quorum. This brick starts now and is compared afterwards.');
  return 0;
}

/** Runs after an unclean boot or a full disk, until the suspects have been compared on all bricks. */
export async function runSettleBricks(): Promise<number> {
  const set = await ownReplicaSet();
  if (set !== null) {
    await compareAll(set, (await stat(unsettledFile)).mtimeMs);
    await stopWarningClients(set.own.path);
  }
  await rm(unsettledFile);
  return 0;
}

/** Runs on a schedule, and reads every file. */
export async function runCompareBricks(): Promise<number> {
  const set = await ownReplicaSet();
  if (set === null) return 0;
  const differences = await compareAll(set, undefined);
  await writeDurably(repairedFile, listOf(differences.filter(({isRepaired}) => isRepaired)));
  await writeDurably(differingFile, listOf(differences.filter(({isRepaired}) => !isRepaired)));
  return 0;
}

/** An empty directory is a disk that is not mounted or was replaced. Nothing may make it look like a brick. */
async function ownReplicaSet(): Promise<ReplicaSet | null> {
  const set = await readReplicaSet(setting('HPCHA_VOLUME'));
  return set !== null && existsSync(`${set.own.path}/.glusterfs`) ? set : null;
}

/** After a power failure, the bricks that are back are compared without waiting for the others, and again with them. */
async function compareAll({bricks}: ReplicaSet, flushedAt: number | undefined): Promise<readonly Difference[]> {
  const mount = setting('HPCHA_MOUNT');
  const dataBricks = bricks.filter(({isArbiter}) => !isArbiter).length;
  const shared = {dataBricks, flushedAt, attributes, volume: mountedVolume(setting('HPCHA_VOLUME'), mount)};
  const differences = new Map<string, Difference>();
  let compared: readonly Brick[] = [];
  const isWorthComparing = (serving: readonly Brick[]): boolean =>
    serving.length >= (flushedAt === undefined ? bricks.length : 2) && serving.some((one) => !compared.includes(one));
  const connectedAmong = async (candidates: readonly Brick[]): Promise<readonly Brick[]> => {
    const links = await Promise.all(candidates.map((brick) => isConnected(mount, brick)));
    return candidates.filter((_brick, index) => links[index]);
  };
  const compare = async (copies: readonly Copy[], absent: readonly Brick[]): Promise<void> => {
    const hasReturned = async (): Promise<boolean> => (await connectedAmong(absent)).length > 0;
    const ownPace = untilSuperseded(pace(flushedAt === undefined), hasReturned);
    for await (const difference of compareCopies({...shared, copies, pace: ownPace})) {
      const name = printable(difference.path);
      if (differences.size < maxLoggedPaths) log(`${difference.isRepaired ? 'Repairing' : 'Cannot repair'} ${name}`);
      differences.set(difference.path, difference);
    }
  };
  const round = (connected: readonly Brick[]): Promise<void> =>
    withViews(flushedAt === undefined ? 'compare' : 'settle', connected, async (copies) => {
      const serving = copies.map(({brick}) => brick);
      const absent = bricks.filter((brick) => !connected.includes(brick));
      if (!isWorthComparing(serving) || !(await whileConnected(copies, () => compare(copies, absent)))) return;
      compared = serving;
      log(`Compared the bricks of ${serving.map(({host}) => host).join(', ')}. Differences: ${differences.size}`);
    });
  const inTurn = takeTurns(`${mount}/.hpcha/settle.lock`, maxTurnWaitMs);
  try {
    for (let waitMs = 500; compared.length < bricks.length; waitMs = Math.min(2 * waitMs, 4_000)) {
      await sleep(waitMs);
      if (!(await isMounted(mount)) || !(await responds({root: mount}))) continue;
      const connected = await connectedAmong(bricks);
      if (!isWorthComparing(connected)) continue;
      await (flushedAt === undefined ? round(connected) : inTurn(() => round(connected)));
    }
  } catch (thrown) {
    await writeFile(comparisonFailedFile, '');
    throw thrown;
  }
  await rm(comparisonFailedFile, {force: true});
  return [...differences.values()];
}

/** Returns false if a brick disconnected or returned during the work. */
async function whileConnected(copies: readonly Copy[], work: () => Promise<void>): Promise<boolean> {
  const allRespond = async (): Promise<boolean> => (await Promise.all(copies.map(responds))).every(Boolean);
  try {
    await work();
    return await allRespond();
  } catch (thrown) {
    if (thrown instanceof Superseded) {
      log(thrown.message);
      return false;
    }
    const isDisconnection = /ENOTCONN|not connected/.test(String(thrown));
    if (!isDisconnection && (await allRespond())) throw thrown;
    log('A brick disconnected before the work was finished.');
    return false;
  }
}
