// The helper `measure-disks`, which a timer starts on each controller (docs/operate/disks.md).

import {readFile, rm} from 'node:fs/promises';
import {
  type DiskSettings,
  diskSettingsFile,
  diskSettingsSchema,
  diskUsageFile,
  diskWarningsFile,
  parseUsageRecord,
  type Quotas,
  quotasSchema,
  type UsageRecord,
} from '../../base/core/disk-usage.ts';
import {hasWrongLimit, isFilling} from '../../base/core/quotas.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {log} from '../bricks/helper-process.ts';
import {unlessAbsent} from '../bricks/walk.ts';
import {hostDisks} from './host-disks.ts';
import {measureDisks} from './measure.ts';

/** It keeps the file below the output limit of a probe. */
const maxWarnings = 1_000;

/**
 * Storage that is down has findings of its own, so it is recorded and does not fail the unit. With `limits`, which
 * `setup` passes, nothing is walked and every error is a failure.
 */
export async function runMeasureDisks([mode]: readonly string[]): Promise<number> {
  const settings = diskSettingsSchema.parse(JSON.parse(await readFile(diskSettingsFile, 'utf8')));
  if (settings.places.length === 0) {
    for (const file of [diskUsageFile, diskWarningsFile]) await rm(file, {force: true});
    return 0;
  }
  const before = parseUsageRecord((await unlessAbsent(readFile(diskUsageFile, 'utf8'))) ?? '');
  const quotas = await readQuotas(settings);
  let errors: readonly string[] = [];
  if (typeof quotas === 'string') {
    errors = [quotas];
    // It keeps its time, so that the record of a controller with a working mount is preferred.
    await save({schema: 1, at: 0, directories: [], ...before, errors: [quotas]});
  } else {
    const round = {places: settings.places, quotas, before: before?.directories ?? [], disks: hostDisks, now: Date.now};
    for await (const record of measureDisks(round)) {
      await save(record);
      errors = record.errors;
      if (mode === 'limits') break;
    }
  }
  for (const error of errors) log(error);
  return mode === 'limits' && errors.length > 0 ? 1 : 0;
}

/** Returns the error as a text. */
async function readQuotas({quotas}: DiskSettings): Promise<Quotas | null | string> {
  if (typeof quotas !== 'string') return quotas;
  const {failed, stdout, stderr} = await runProcess(['cat', quotas], {timeout: 60_000, killSignal: 'SIGKILL'});
  return failed ? stderr || `cat ${quotas}: timed out` : quotasSchema.parse(JSON.parse(stdout));
}

async function save(record: UsageRecord): Promise<void> {
  const directories = record.directories.filter((each) => isFilling(each) || hasWrongLimit(each)).slice(0, maxWarnings);
  await writeDurably(diskUsageFile, JSON.stringify(record));
  await writeDurably(diskWarningsFile, JSON.stringify({...record, directories}));
}
