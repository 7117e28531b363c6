// Tests continuously whether this host can write to the disk that holds Slurm's state.
//
// Saves cannot show that. If the disk hangs or is read-only, slurmctld changes no file, so nothing needs to be saved,
// and it still responds to pings.

import {errorText} from './runtime.ts';
import type {System} from './system/system.ts';

export type DiskFault = {
  /** The time since the first write that has not succeeded. */
  readonly ms: number;
  /** A write is unfinished, and none has returned an error. */
  readonly isHung: boolean;
  readonly detail: string;
};

/** Returns null while the disk works. */
export type DiskWatch = () => DiskFault | null;

const writeEveryMs = 2000;

/** A busy disk may take this long, and a full one grows within this time. */
const toleratedMs = 5000;

/** The file is new each time, because Slurm also needs free inodes. */
async function writeTestFile(system: System, directory: string): Promise<void> {
  const path = `${directory}/write-test`;
  await system.files.writeFile(path, 'test\n', {flush: true});
  await system.files.rm(path);
}

export function watchDisk(system: System, directory: string, stop: AbortSignal): DiskWatch {
  let failingSince: number | null = null;
  let error: string | null = null;
  async function writeUntilStopped(): Promise<void> {
    while (!stop.aborted) {
      failingSince ??= system.now();
      error = await writeTestFile(system, directory).then(() => null, errorText);
      if (error === null) failingSince = null;
      await system.sleep(writeEveryMs, stop);
    }
  }
  void writeUntilStopped();
  return () => {
    const ms = failingSince === null ? 0 : system.now() - failingSince;
    if (ms <= toleratedMs) return null;
    return {ms, isHung: error === null, detail: error ?? `a write to ${directory} does not finish`};
  };
}
