// One invocation of a `lab` subcommand.

import type {ParsedCall} from './arguments.ts';

export type LabCall = ParsedCall & {readonly io: CommandIo; readonly signal: AbortSignal | undefined};

export type CommandIo = {
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  readonly signal?: AbortSignal;
};
