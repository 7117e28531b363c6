// Checks whether a process is listening on a Unix socket.

import {readFile} from 'node:fs/promises';

/** The kernel's `SO_ACCEPTCON` (include/uapi/linux/net.h), in the Flags column of /proc/net/unix. */
const listening = 0x1_0000;
const pathColumn = 7;

/** Reads the kernel's socket table for this network namespace. Rejects if it cannot be read. */
export async function listensAt(socketPath: string): Promise<boolean> {
  return isListening(await readFile('/proc/self/net/unix', 'utf8'), socketPath);
}

export function isListening(table: string, socketPath: string): boolean {
  return table.split('\n').some((line) => {
    const columns = line.trim().split(/\s+/);
    const flags = Number.parseInt(columns[3] ?? '', 16);
    return (flags & listening) !== 0 && columns.slice(pathColumn).join(' ') === socketPath;
  });
}
