// One line of a controller's systemd journal.

import type {Instant} from '../reading.ts';
import type {HostName} from '../service.ts';

export type LogLine = {
  readonly at: Instant;
  readonly host: HostName;
  /** A unit such as `mariadb.service`, or the program's name, such as `kernel`, if the unit is unknown. */
  readonly unit: string;
  /** The syslog severity: 0 emergency … 3 error, 4 warning, 5 notice, 6 information, 7 debug. */
  readonly priority: number;
  readonly text: string;
};

/** The names that `journalctl -p` accepts, indexed by severity. */
export const priorityNames = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'] as const;
