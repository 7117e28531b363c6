// Refusals of the Files service.

import type {RefusalTable} from './refusal-table.ts';

const paths = {
  'path-malformed': {
    status: 422,
    what: {
      en: 'invalid path: it must start with /, contain no NUL and no empty, . or .. component, and be at most 4096 bytes long',
      ko: '경로가 올바르지 않습니다. /로 시작하고 빈 부분, ., .., NUL이 없으며 4096바이트 이하여야 합니다',
    },
  },
  'name-too-long': {
    status: 422,
    what: {en: 'the name is longer than 255 bytes', ko: '이름은 255바이트 이하여야 합니다'},
  },
  'name-unfit': {
    status: 422,
    what: {
      en: 'a new name must not contain control characters or text direction marks, or start or end with a space',
      ko: '새 이름에는 제어 문자, 글자 순서를 바꾸는 문자, 앞뒤 공백을 쓸 수 없습니다',
    },
  },
  'path-reserved': {
    status: 422,
    what: {
      en: 'this directory is reserved for the portal and is cleaned automatically',
      ko: '포털이 사용하고 자동으로 정리하는 디렉터리이므로 사용할 수 없습니다',
    },
  },
  'path-outside': {
    status: 403,
    what: {en: 'the path is outside your directories', ko: '사용자 디렉터리 밖의 경로입니다'},
    hint: {en: 'your directories: {roots}', ko: '사용자 디렉터리: {roots}'},
  },
  'path-missing': {
    status: 404,
    what: {en: 'no such file or directory', ko: '파일이나 디렉터리가 없습니다'},
  },
  'path-denied': {
    status: 403,
    what: {en: 'permission denied for {account}', ko: '{account} 계정의 권한으로는 할 수 없습니다'},
  },
  'path-exists': {
    status: 409,
    what: {en: 'a file or directory with this name already exists', ko: '같은 이름이 이미 있습니다'},
    hint: {en: 'choose another name, or choose to replace it', ko: '다른 이름을 쓰거나 덮어쓰기를 선택하십시오'},
  },
  'path-is-folder': {
    status: 409,
    what: {
      en: 'a directory with this name exists and cannot be replaced by a file',
      ko: '같은 이름의 디렉터리가 있어 파일로 바꿀 수 없습니다',
    },
    hint: {en: 'choose another name', ko: '다른 이름을 쓰십시오'},
  },
  'path-moved': {
    status: 409,
    what: {
      en: 'the directory was moved during the request; nothing was changed',
      ko: '요청 중에 디렉터리가 이동되어 아무것도 변경하지 않았습니다',
    },
    hint: {en: 'reload the list', ko: '목록을 다시 불러오십시오'},
  },
  'not-a-folder': {
    status: 409,
    what: {en: 'not a directory', ko: '디렉터리가 아닙니다'},
  },
  'not-a-file': {
    status: 409,
    what: {en: 'not a regular file', ko: '일반 파일이 아닙니다'},
  },
  'folder-not-empty': {
    status: 409,
    what: {en: 'the directory is not empty', ko: '디렉터리가 비어 있지 않습니다'},
    hint: {en: 'delete it together with its contents, or empty it first', ko: '내용과 함께 삭제하거나 먼저 비우십시오'},
  },
  'folder-into-itself': {
    status: 409,
    what: {
      en: 'a directory cannot be moved or copied into itself',
      ko: '디렉터리를 자기 자신 안으로 옮기거나 복사할 수 없습니다',
    },
  },
  'root-protected': {
    status: 403,
    what: {
      en: 'your top-level directories cannot be moved or deleted',
      ko: '최상위 사용자 디렉터리는 옮기거나 삭제할 수 없습니다',
    },
  },
  'too-many-links': {
    status: 409,
    what: {en: 'too many levels of symbolic links', ko: '심볼릭 링크가 순환합니다'},
  },
  'destination-missing': {
    status: 404,
    what: {en: 'the directory {path} does not exist', ko: '{path} 디렉터리가 없습니다'},
    hint: {en: 'create it first', ko: '먼저 디렉터리를 만드십시오'},
  },
  'other-file-system': {
    status: 409,
    what: {en: 'the destination is on another file system', ko: '대상이 다른 파일 시스템에 있습니다'},
    hint: {
      en: 'copy the item if you need it, and delete it permanently',
      ko: '필요하면 항목을 복사한 뒤 영구 삭제하십시오',
    },
  },
  'file-changed': {
    status: 409,
    what: {
      en: 'the file has changed since it was opened, so it was not saved',
      ko: '파일을 연 뒤에 내용이 바뀌어 저장하지 않았습니다',
    },
    hint: {en: 'copy your changes, and open the file again', ko: '수정한 내용을 복사한 뒤 파일을 다시 여십시오'},
  },
  'entry-unreadable': {
    status: 403,
    what: {en: 'you have no permission to read {path}', ko: '{path}을(를) 읽을 권한이 없습니다'},
  },
  'not-an-archive': {
    status: 422,
    what: {en: 'only zip and tar archives can be unpacked', ko: 'zip과 tar 파일만 풀 수 있습니다'},
  },
  'file-program-failed': {
    status: 409,
    what: {en: 'the operation failed: {why}', ko: '실패했습니다: {why}'},
  },
  'purge-unfinished': {
    status: 409,
    what: {en: 'the time ran out before everything was deleted', ko: '시간이 지나 일부만 삭제했습니다'},
    hint: {en: 'empty the trash to continue', ko: '휴지통을 비우면 이어서 삭제합니다'},
  },
  'delete-unfinished': {
    status: 409,
    what: {
      en: 'only {deleted} entries were deleted, because the directory exceeds the limit for one request',
      ko: '{deleted}개만 삭제했습니다. 한 번에 삭제할 수 있는 수를 넘습니다',
    },
    hint: {en: 'repeat the request to continue', ko: '다시 요청하면 이어서 삭제합니다'},
  },
} as const satisfies RefusalTable;

const storage = {
  'storage-missing': {
    status: 503,
    what: {
      en: 'the shared storage {mount} is not mounted on {node}',
      ko: '{node}에 클러스터 저장소({mount})가 마운트되어 있지 않습니다',
    },
    hint: {
      en: 'ask an administrator to run hpcha-tui start --phase 1',
      ko: '관리자가 hpcha-tui start --phase 1을 실행해야 합니다',
    },
  },
  'storage-full': {
    status: 503,
    what: {en: 'the storage is full', ko: '저장소에 남은 공간이 없습니다'},
    hint: {
      en: 'empty the trash or delete files permanently, and try again',
      ko: '휴지통을 비우거나 파일을 영구 삭제한 뒤 다시 시도하십시오',
    },
  },
  'quota-exceeded': {
    status: 413,
    what: {en: 'disk quota exceeded for {account}', ko: '{account} 계정의 할당량을 모두 사용했습니다'},
  },
  'storage-failed': {
    status: 502,
    what: {en: 'storage error: {why}', ko: '저장소 오류입니다: {why}'},
    hint: {
      en: 'ask an administrator to check hpcha-tui status --service glusterfs',
      ko: '관리자가 hpcha-tui status --service glusterfs를 확인해야 합니다',
    },
  },
  'upload-unknown': {
    status: 404,
    what: {en: 'the upload does not exist or has expired', ko: '업로드가 없거나 만료되었습니다'},
    hint: {en: 'start the upload again', ko: '처음부터 다시 업로드하십시오'},
  },
  'upload-too-large': {
    status: 413,
    what: {
      en: 'the file is too large: the upload limit is {limit}',
      ko: '파일이 너무 큽니다. 업로드는 {limit} 이하여야 합니다',
    },
  },
  'upload-at-offset': {
    status: 409,
    what: {en: 'the upload must continue at offset {offset}', ko: '업로드는 {offset} 위치에서 이어져야 합니다'},
    hint: {en: 'query the current offset and resume from there', ko: '현재 위치를 확인하고 이어서 보내십시오'},
  },
  'upload-incomplete': {
    status: 409,
    what: {
      en: 'the upload is not complete: {offset} of {size} bytes',
      ko: '업로드가 끝나지 않았습니다({offset}/{size}바이트)',
    },
  },
  'upload-altered': {
    status: 422,
    what: {
      en: 'the SHA-256 checksum of the uploaded file does not match',
      ko: '받은 내용의 SHA-256이 보낸 것과 다릅니다',
    },
    hint: {en: 'cancel the upload and start again', ko: '업로드를 취소하고 다시 시작하십시오'},
  },
  'uploads-too-many': {
    status: 429,
    what: {en: 'you already have {limit} unfinished uploads', ko: '끝나지 않은 업로드가 이미 {limit}개 있습니다'},
    hint: {en: 'finish or cancel some of them', ko: '일부를 끝내거나 취소하십시오'},
  },
} as const satisfies RefusalTable;

export const fileRefusals = {...paths, ...storage} as const satisfies RefusalTable;
