// Read-only commands that probes send to a host, and the record of one command with its output.

import type {Argv} from './argv.ts';
import type {Instant} from './reading.ts';

/** A command that changes nothing. Probes may send only the commands of their fixed catalogue. */
export type ReadCommand = {
  /**
   * The name of its pattern in the probes' catalogue, such as `gluster-peers`. The sudoers rules and the evidence of
   * findings refer to it.
   */
  readonly name: string;
  readonly argv: Argv;
  /** The command needs root, so it runs through sudo if the login user is not root. */
  readonly privileged: boolean;
  /** The remote command is killed after this time, and its channel is closed one second later. */
  readonly timeoutMs: number;
  /** The accepted exit codes, [0] by default. Any other exit code makes the reading fail. */
  readonly acceptedExitCodes?: readonly number[];
};

/** One command and its output, kept so that the operator can verify a verdict. */
export type CommandExchange = {
  /** The command line, SQL query or Redis command as it was sent. */
  readonly command: string;
  /** The raw output without terminal escape sequences, or the error message if the command failed. */
  readonly answer: string;
  /** `failed` means that the command produced no usable output. */
  readonly kind: 'answer' | 'failed';
  /** When the command was sent. */
  readonly at: Instant;
  readonly tookMs: number;
  /** The number of characters that were truncated from the output. */
  readonly cut: number;
};
