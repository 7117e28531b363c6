// Decides when a MariaDB that has missed its SIGTERM is killed.
//
// A server can miss a SIGTERM during its start, so that a stop or a shutdown would hang for 15 minutes. Either it goes
// on waiting for the members of its saved view, or it joins and then deadlocks (10.11, in init_slave). In both cases it
// has served no client. A state transfer, InnoDB's recovery and an orderly shutdown are never interrupted.

export type StoppingServer = {
  readonly pid: number;
  /** The unit has not been active since its last start. */
  readonly wasStillStarting: boolean;
  /** The command names of all processes on the host. */
  readonly commands: readonly string[];
  readonly openFiles: readonly string[];
  /** For how long its client socket has been seen open during this stop. It is undefined while the socket is closed. */
  readonly listeningMs: number | undefined;
};

const shutdownBeginsWithinMs = 20_000;
const stateTransferCommand = /^(wsrep_sst_.*|mariabackup|mariadb-backup|mbstream)$/;

/** Returns the message for the systemd journal if the server must be killed now. */
export function reasonToKill(server: StoppingServer): string | undefined {
  const {pid, wasStillStarting, commands, openFiles, listeningMs} = server;
  const isTransferringState = commands.some((command) => stateTransferCommand.test(command));
  if (!wasStillStarting || isTransferringState) return undefined;
  const hasOpen = (name: string): boolean => openFiles.some((path) => path.includes(name));
  if (hasOpen('galera.cache') && !hasOpen('ibdata1'))
    return `MariaDB was told to stop while it waits for other members. Killing process ${pid}, which has not opened its data.`;
  // The client socket opens after InnoDB's recovery, and closes early in a shutdown.
  if (listeningMs === undefined || listeningMs < shutdownBeginsWithinMs) return undefined;
  return `MariaDB was told to stop while it joined, and has not begun to shut down. Killing process ${pid}.`;
}
