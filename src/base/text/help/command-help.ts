// The shape of a command's help, and the options that commands of several groups have.

import type {Message, Messages} from '../../core/message.ts';

export type CommandHelp = {
  /** A short phrase for lists of commands. */
  readonly summary?: Message;
  /** Full sentences for the command's own page. */
  readonly description?: Message;
  /** Descriptions of arguments by name, and of options by their long flag. */
  readonly inputs?: Messages;
  readonly required?: readonly string[];
  /** Default: the exit codes of a run if the command has `--confirm`, otherwise plain success. */
  readonly exitCodes?: Message;
  /** Shell lines without the program's name. A group of commands shows the first example of each subcommand. */
  readonly examples?: readonly string[];
};

export type HelpTable = Readonly<Record<string, CommandHelp>>;

export const runId = {
  id: {en: 'run ID or a prefix of it (default: the latest run)', ko: '실행 ID 또는 그 앞부분(기본: 가장 최근 실행)'},
};

export const overwrite = {
  '--force': {en: 'overwrite the output file if it exists', ko: '저장할 파일이 이미 있으면 덮어씀'},
};
