// A check is a named condition with arguments. Plans refer to checks by name, so plans and run logs remain plain data.

import type {Text} from './message.ts';
import type {HostName} from './service.ts';

/** The name is resolved in the registry that the Runner receives (src/probes/checks.ts). */
export type Check = {
  readonly name: string;
  /** The controller on which the check runs. The default is the step's host. */
  readonly on?: HostName;
  readonly args: Readonly<Record<string, string | number | boolean | readonly string[]>>;
};

/**
 * `unknown` means that the check could not be evaluated, which is different from `no`. `saw` is the observation for the
 * run log and the screen.
 */
export type CheckResult = {readonly holds: 'yes' | 'no' | 'unknown'; readonly saw: Text};
