// One line of progress on a terminal, which each update overwrites.

import type {CliIo} from './io.ts';

/** An empty line erases the progress. */
export function progressLineOn(io: CliIo): (line: string) => void {
  let shown = '';
  return (line) => {
    if (!io.stdoutIsTty || line === shown) return;
    shown = line;
    io.stderr(`\r\x1b[K${line}`);
  };
}
