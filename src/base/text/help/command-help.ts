// The options that commands of several groups have.

import type {CommandHelp} from '../../core/action-definition.ts';

export type HelpTable = Readonly<Record<string, CommandHelp>>;

export const runId = {
  id: {en: 'run ID or a prefix of it (default: the latest run)', ko: '실행 ID 또는 그 앞부분(기본: 가장 최근 실행)'},
};

export const overwrite = {
  '--force': {en: 'overwrite the output file if it exists', ko: '저장할 파일이 이미 있으면 덮어씀'},
};
