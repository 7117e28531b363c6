// All refusals of the web services by code, with their HTTP status and message. Each service adds its own table here.

import {fillPlaceholders, type Language, type Params} from '../../core/message.ts';
import {appRefusals} from './app-refusals.ts';
import {authRefusals} from './auth-refusals.ts';
import {ruleText} from './field-rules.ts';
import {fileRefusals} from './file-refusals.ts';
import {workRefusals} from './job-refusals.ts';
import {liveRefusals} from './live-refusals.ts';
import type {RefusalStatus, RefusalText} from './refusal-table.ts';
import {sessionRefusals} from './session-refusals.ts';
import {signInRefusals} from './sign-in-refusals.ts';

/** The Korean for the reasons that fill `{why}`. Services pass them in English, which is how they are logged. */
const inKorean: Readonly<Record<string, string>> = {
  'too short': '너무 짧습니다',
  'too long': '너무 깁니다',
  'contains the name': '사용자 이름이 들어 있습니다',
  'too easy to guess': '추측하기 쉽습니다',
  'the same as before': '이전 비밀번호와 같습니다',
  'invalid account name': '계정 이름 형식이 아닙니다',
  'there is no such account': '없는 계정입니다',
  'its uid cannot be read': 'uid를 확인할 수 없습니다',
  'it is a system account': '시스템 계정입니다',
  'it is the nobody account': 'nobody 계정입니다',
  'it has no login shell': '로그인 셸이 없습니다',
};

/** A reason without a translation, such as the output of a program, is returned unchanged. */
export function reasonInKorean(english: string): string {
  return inKorean[english] ?? english;
}

export const refusals = {
  ...sessionRefusals,
  ...appRefusals,
  ...authRefusals,
  ...signInRefusals,
  ...fileRefusals,
  ...workRefusals,
  ...liveRefusals,
} as const satisfies Readonly<Record<string, RefusalText>>;

export type RefusalCode = keyof typeof refusals;

/** The HTTP status and the message for the client, in its language. */
export function refusalSentence(
  code: RefusalCode,
  params: Params,
  language: Language,
): {readonly status: RefusalStatus; readonly what: string; readonly hint?: string} {
  const text: RefusalText = refusals[code];
  const rule = code === 'input-invalid' ? ruleText(params, language) : undefined;
  if (rule !== undefined) return {status: text.status, what: `${params['field']}: ${rule}`};
  const {why} = params;
  const filled = language === 'ko' && typeof why === 'string' ? {...params, why: reasonInKorean(why)} : params;
  return {
    status: text.status,
    what: fillPlaceholders(text.what, language, filled),
    ...(text.hint === undefined ? {} : {hint: fillPlaceholders(text.hint, language, params)}),
  };
}
