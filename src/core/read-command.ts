// Read-only commands that probes send to a host, and the record of one command with its output.

import type {Argv} from './argv.ts';
import type {Instant} from './reading.ts';

export type ReadCommand = {
  /** Name of the pattern in the catalogue, for example `gluster-peers`; sudoers and evidence refer to it. */
  readonly name: string;
  readonly argv: Argv;
  /** Needs root: sent through sudo when the login user is another. */
  readonly privileged: boolean;
  /** The remote command is killed after this; the channel a second later. */
  readonly timeoutMs: number;
  /** Exit codes that are an answer; others make the reading lost. Default [0]. */
  readonly answers?: readonly number[];
};

export type Exchange = {
  /** Command line, query or Redis command as sent. */
  readonly command: string;
  /** Raw output, already free of terminal escapes; of a failure what went wrong. */
  readonly answer: string;
  /** `failed`: there was no answer. */
  readonly kind: 'answer' | 'failed';
  /** When it was sent. */
  readonly at: Instant;
  readonly tookMs: number;
  /** Characters of the answer that are not kept. */
  readonly cut: number;
};
