// The header of Slurm's job_state file, which is the same from Slurm 20.11 to 25.11 (dump_all_job_state in job_mgr.c).

import {DamagedStateError} from './damage.ts';

/** A counted string. The protocol version (2 bytes), the time (8) and the next job ID (4) follow it, all big-endian. */
const signature = Buffer.from('\0\0\0\x11PROTOCOL_VERSION\0');
const timeOffset = signature.length + 2;
const nextJobIdOffset = timeOffset + 8;

/** Before Slurm 21.08 the field holds the last ID that was issued, not the next one. */
const firstProtocolWithNextId = 37 << 8;

export type JobStateHeader = {readonly savedAt: number; readonly nextJobId: number};

/** The caller has validated the header. */
export function protocolVersionOf(content: Buffer): number {
  return content.readUInt16BE(signature.length);
}

export function readJobStateHeader(content: Buffer): JobStateHeader {
  if (content.length < nextJobIdOffset + 4 || !content.subarray(0, signature.length).equals(signature))
    throw new DamagedStateError(`job_state has no valid header (${content.length} bytes)`);
  const holdsLastId = protocolVersionOf(content) < firstProtocolWithNextId;
  return {
    savedAt: Number(content.readBigUInt64BE(timeOffset)),
    nextJobId: content.readUInt32BE(nextJobIdOffset) + (holdsLastId ? 1 : 0),
  };
}

/**
 * Raising FirstJobId would have the same effect at the start, but Slurm would also wrap around to it at MaxJobId. Slurm
 * 20.11 continues one ID later. That is left so, because after an upgrade a newer Slurm reads the same file.
 */
export function withNextJobId(content: Buffer, nextJobId: number): Buffer {
  const changed = Buffer.from(content);
  changed.writeUInt32BE(nextJobId, nextJobIdOffset);
  return changed;
}

/** The ID in the path of a job's directory or of a file in it; null for any other path. */
export function jobIdOf(path: string): number | null {
  const id = /^hash\.\d\/job\.(\d+)(\/|$)/.exec(path)?.[1];
  return id === undefined ? null : Number(id);
}
