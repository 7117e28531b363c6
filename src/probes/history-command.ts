// The read command for the cluster history of one controller.

import {realtimeStateDirectory} from '../base/core/cluster-history.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import {defineCommand} from './read-kit.ts';

/** Prints one line per month. Exit code 1 means that there is no file, and 2 that there is no directory. */
export const historyCommand: ReadCommand = defineCommand(
  'cluster-history',
  ['grep', '-rhs', '--include=history-*.json', '^', realtimeStateDirectory],
  {privileged: true, acceptedExitCodes: [0, 1, 2], timeoutMs: 10_000},
);
