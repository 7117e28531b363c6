// Why the Apps page does not list some templates.

import type {Messages} from '../../core/message.ts';

export const templateLimits = {
  entries: {
    en: 'only the first {maxEntriesPerOwner} files of the directory are read. Delete unused ones.',
    ko: '디렉터리의 파일을 {maxEntriesPerOwner}개까지만 읽습니다. 사용하지 않는 파일을 삭제하세요.',
  },
  count: {
    en: 'the list is limited to {maxPerOwner} templates per owner, and to {maxTemplates} templates or {mebibytes} MiB in total. Delete unused templates.',
    ko: '템플릿은 소유자마다 {maxPerOwner}개, 전체 {maxTemplates}개 또는 {mebibytes} MiB까지만 표시합니다. 사용하지 않는 템플릿을 삭제하세요.',
  },
} as const satisfies Messages;
