// Reads the end of a job's output as the user.

import {cleanText} from '../../../base/core/clean-text.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import {incompleteSequenceLength, splitMotions, terminalText} from '../../../base/core/terminal-text.ts';
import {WebRefusal} from '../../app/web-refusal.ts';
import {parsePath} from '../../files/path-rules.ts';
import {queryOwnJob} from '../../jobs/query-jobs.ts';
import type {SlurmRun} from '../../jobs/run-slurm.ts';
import {openFile} from './files/read-file.ts';
import type {Location} from './files/walk.ts';
import type {AsRequestOf} from './protocol.ts';

export type OutputTail = {
  readonly path: string;
  /**
   * The output without control characters and escape sequences, except newlines and tabs. Overwritten text appears as
   * on a terminal. With `motions`, the cursor movements are kept instead, so that a client that follows the output can
   * apply them.
   */
  readonly text: string;
  /** The offset of the first byte of `text`. `to` is the offset after its last byte, and the next request's `from`. */
  readonly from: number;
  readonly to: number;
  readonly size: number;
  readonly state: string;
};

/** Throws `output-missing` if the file does not exist yet, `output-gone` if it never will, and `path-outside` if it is outside the user's roots. */
export async function tailOutput(
  run: SlurmRun,
  location: Location,
  requested: AsRequestOf<'tail'>,
): Promise<OutputTail> {
  const job = await queryOwnJob(run, requested.id, {needsOutputs: true});
  const path = requested.stream === 'stdout' ? job.stdout : job.stderr;
  if (path === null) throw new WebRefusal('output-missing', {id: requested.id});
  const handle = await openFile(location, parsePath(path)).catch((thrown: unknown) => {
    if (systemCode(thrown) !== 'ENOENT') throw thrown;
    throw new WebRefusal(job.phase === 'ended' ? 'output-gone' : 'output-missing', {id: job.id, path}, {cause: thrown});
  });
  try {
    const {size} = await handle.stat();
    // A file that has become shorter was rewritten.
    const from =
      requested.from === null || requested.from > size ? Math.max(0, size - requested.bytes) : requested.from;
    const wanted = Math.min(requested.bytes, size - from);
    const {bytesRead, buffer} = await handle.read(Buffer.alloc(wanted), 0, wanted, from);
    const whole = wholeCharacters(buffer.subarray(0, bytesRead), from + bytesRead < size || job.phase !== 'ended');
    const written = whole.toString('utf8');
    const begun = job.phase === 'ended' ? 0 : incompleteSequenceLength(written);
    const text = withMotions(begun === 0 ? written : written.slice(0, -begun));
    const to = from + whole.length - begun;
    return {path, text: requested.motions ? text : terminalText(text), from, to, size, state: job.state};
  } finally {
    await handle.close();
  }
}

function withMotions(text: string): string {
  return splitMotions(text)
    .map((part, index) => (index % 2 === 0 ? cleanText(part) : part))
    .join('');
}

/** Leaves an incomplete UTF-8 character for the next request. */
function wholeCharacters(bytes: Buffer, more: boolean): Buffer {
  if (!more) return bytes;
  for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back] ?? 0;
    if (byte < 0x80) return bytes;
    if (byte >= 0xc0) {
      const needed = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
      return needed > back ? bytes.subarray(0, bytes.length - back) : bytes;
    }
  }
  return bytes;
}
