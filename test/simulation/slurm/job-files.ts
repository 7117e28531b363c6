// The files that the model of slurmctld writes. A job_state has Slurm's header, and then the number of its save.

import type {ComputeNode, World} from './world.ts';

/** One version of the queue. `parent` is the save before it, or the one from which its slurmctld started. */
export type Save = {
  readonly parent: Save | null;
  readonly queue: ReadonlyMap<number, 'pending' | 'running'>;
  readonly drained: readonly ComputeNode[];
};

export const maxJobId = 0x03ff0000;

export const jobDirectory = (id: number): string => `hash.${id % 10}/job.${id}`;

export const scriptOf = (id: number): string => `#!/bin/sh\necho ${id}\n`;

export function encodeJobState(world: World, save: Save, nextJobId: number, wallClock: number): Buffer {
  const content = Buffer.alloc(39);
  content.write('\0\0\0\x11PROTOCOL_VERSION\0');
  content.writeUInt16BE(0x2600, 21);
  content.writeBigUInt64BE(BigInt(Math.floor(wallClock / 1000)), 23);
  content.writeUInt32BE(nextJobId, 31);
  content.writeUInt32BE(world.saves.push(save) - 1, 35);
  return content;
}

export function saveIn(world: World, jobState: Buffer): Save {
  return world.saves[jobState.readUInt32BE(35)];
}

export function descendsFrom(save: Save | null, ancestor: Save | null): boolean {
  return save === ancestor || (save !== null && descendsFrom(save.parent, ancestor));
}
