// One sentence per input rule, with an example. A rejected value is explained with this, never with the pattern that it
// failed.

import {fillPlaceholders, type Language, type Message, type Params} from '../../core/message.ts';

export const fieldRules = {
  memory: {
    en: 'a number with a unit is expected, for example 4G or 512M',
    ko: '숫자와 단위로 입력하십시오. 예: 4G, 512M',
  },
  'time-limit': {
    en: 'a duration is expected, for example 30m, 1h or 2-12:00:00',
    ko: '시간을 입력하십시오. 예: 30m, 1h, 2-12:00:00',
  },
  'above-zero': {en: 'the time limit must be longer than zero', ko: '시간 제한은 0보다 길어야 합니다'},
  nodes: {
    en: 'a node count or a range is expected, for example 2 or 2-4',
    ko: '노드 수를 입력하십시오. 예: 2, 최소 2개 최대 4개는 2-4',
  },
  'slurm-name': {
    en: 'a name that is defined in Slurm is expected, for example main',
    ko: 'Slurm에 등록된 이름을 입력하십시오. 예: main',
  },
  'one-line': {en: 'a single line of text is expected, for example train-1', ko: '한 줄로 입력하십시오. 예: train-1'},
  array: {
    en: 'array indexes are expected, for example 1-10 or 1-10%2',
    ko: '배열 번호를 입력하십시오. 예: 1-10, 1-10%2',
  },
  dependency: {
    en: 'a dependency type and a job ID are expected, for example afterok:123',
    ko: '조건과 작업 ID를 입력하십시오. 예: afterok:123',
  },
  begin: {
    en: 'a start time is expected, for example now+2hours or 2026-03-01T08:00',
    ko: '시작 시각을 입력하십시오. 예: now+2hours, 2026-03-01T08:00',
  },
  path: {
    en: 'an absolute path is expected, for example /home/kim/results',
    ko: '전체 경로를 입력하십시오. 예: /home/kim/results',
  },
  'user-name': {
    en: 'use lower-case letters, digits and . _ @ -, starting with a letter or digit, for example kim.minji',
    ko: '영문 소문자, 숫자와 . _ @ - 만 쓸 수 있고 첫 글자는 영문 소문자나 숫자여야 합니다. 예: kim.minji',
  },
  'unix-account': {
    en: 'the name of a Unix account is expected, for example kim',
    ko: 'Unix 계정 이름을 입력하십시오. 예: kim',
  },
  unit: {
    en: 'a systemd unit name is expected, for example mariadb.service',
    ko: '유닛 이름을 입력하십시오. 예: mariadb.service',
  },
  needed: {en: 'a value is required', ko: '필수 항목입니다'},
  'whole-number': {en: 'a whole number is expected, for example 4', ko: '정수를 입력하십시오. 예: 4'},
  'yes-or-no': {en: 'true or false is expected', ko: 'true 또는 false를 입력하십시오'},
  text: {en: 'text is expected', ko: '문자를 입력하십시오'},
  least: {en: 'must be at least {limit}', ko: '{limit} 이상이어야 합니다'},
  most: {en: 'must be at most {limit}', ko: '{limit} 이하여야 합니다'},
  shortest: {en: 'must have at least {limit} characters', ko: '{limit}자 이상이어야 합니다'},
  longest: {en: 'must have at most {limit} characters', ko: '{limit}자 이하여야 합니다'},
  'one-of': {en: 'must be one of: {values}', ko: '다음 중 하나여야 합니다: {values}'},
  unknown: {en: 'unknown field: {values}', ko: '알 수 없는 항목입니다: {values}'},
  /** The fallback for a check that names no rule. */
  form: {en: 'the format is not valid', ko: '형식이 올바르지 않습니다'},
  number: {en: 'a number is expected, for example 4', ko: '숫자를 입력하십시오. 예: 4'},
  'own-variable': {
    en: 'other programs obey a variable of this name, so choose another name',
    ko: '다른 프로그램의 동작을 바꾸는 변수 이름입니다. 다른 이름을 사용하십시오',
  },
  visible: {
    en: 'remove the control characters and the characters that change the text direction',
    ko: '제어 문자와 글자 방향을 바꾸는 문자를 제거하십시오',
  },
  readable: {en: 'the file does not exist, or you have no permission to read it', ko: '읽을 수 있는 파일이 아닙니다'},
} as const satisfies Readonly<Record<string, Message>>;

export type FieldRule = keyof typeof fieldRules;

const mark = 'expects ';

/** Names a rule in the message of a schema check: `z.string().regex(…, expects('memory'))`. */
export function expects(rule: FieldRule): string {
  return `${mark}${rule}`;
}

/** The rule that a check's message names, or undefined for any other message. */
export function ruleIn(message: string): FieldRule | undefined {
  const name = message.startsWith(mark) ? message.slice(mark.length) : '';
  return isRule(name) ? name : undefined;
}

/** The sentence for `params.rule`, or undefined if there is none. */
export function ruleText(params: Params, language: Language): string | undefined {
  const rule = String(params['rule'] ?? '');
  return isRule(rule) ? fillPlaceholders(fieldRules[rule], language, params) : undefined;
}

function isRule(name: string): name is FieldRule {
  return Object.hasOwn(fieldRules, name);
}
