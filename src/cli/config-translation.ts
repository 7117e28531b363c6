// What `config check` says of a file of the replaced scripts: what became of its keys, and which need a decision.

import type {Fate, Reason} from '../config/legacy/rules.ts';
import type {Translation} from '../config/legacy/translate.ts';
import type {Language} from '../core/message.ts';

type Words = {
  readonly head: (keys: number) => string;
  readonly used: (used: number, translated: number) => string;
  readonly without: (count: number) => string;
  readonly group: (count: number, title: string) => string;

  readonly unknown: (count: number) => string;
  readonly decisions: (count: number) => string;
  readonly next: string;
  readonly reasons: Readonly<Record<Reason, string>>;
};

const english: Words = {
  head: (keys) => `a file of the old scripts, used as it is: ${keys} keys`,
  used: (used, translated) => `${used} used, ${translated} of them translated`,
  without: (count) => `${count} without effect`,
  group: (count, title) => `${count} ${title}`,

  unknown: (count) => `${count} unknown`,
  decisions: (count) => `${count} to decide`,
  next: "every key: config check --all; today's format: config import",
  reasons: {
    unread: 'were never read by the old scripts',
    fixed: 'have one right value, which this program sets',
    seen: 'are read from the machines',
    site: 'belong to other software beside the cluster',
    'own-words': 'have no one meaning: write them under slurm.options, alerts, packages or files',
  },
};

const korean: Words = {
  head: (keys) => `이전 스크립트의 설정 파일을 그대로 사용합니다: 키 ${keys}개`,
  used: (used, translated) => `사용 ${used}개(변환 ${translated}개 포함)`,
  without: (count) => `효과 없음 ${count}개`,
  group: (count, title) => `${count}개: ${title}`,

  unknown: (count) => `알 수 없음 ${count}개`,
  decisions: (count) => `결정 필요 ${count}건`,
  next: '모든 키 보기: config check --all, 현재 형식으로 저장: config import',
  reasons: {
    unread: '이전 스크립트도 읽지 않음',
    fixed: '프로그램이 정해진 값을 사용함',
    seen: '서버에서 직접 읽음',
    site: '클러스터와 별도로 설치하는 소프트웨어',
    'own-words': '뜻이 하나로 정해지지 않음: slurm.options, alerts, packages, files에 직접 적으십시오',
  },
};

const words: Readonly<Record<Language, Words>> = {en: english, ko: korean};

/** Lines of the report; those to decide follow it. `all`: with the name of every key. */
export function translationReport(
  fates: Translation['fates'],
  decisions: number,
  language: Language,
  all: boolean,
): readonly string[] {
  const say = words[language];
  const keysOf = (fate: Fate): readonly string[] => [...fates].filter(([, each]) => each === fate).map(([key]) => key);
  const named = (keys: readonly string[]): readonly string[] => (all ? keys.map((key) => `      ${key}`) : []);
  const groups = <Name extends Fate>(names: Readonly<Record<Name, string>>) =>
    entriesOf(names)
      .map(([fate, title]) => ({title, keys: keysOf(fate)}))
      .filter(({keys}) => keys.length > 0)
      .toSorted((a, b) => b.keys.length - a.keys.length);
  const count = (list: readonly {readonly keys: readonly string[]}[]): number =>
    list.reduce((sum, {keys}) => sum + keys.length, 0);

  const [taken, translated, unknown] = [keysOf('taken'), keysOf('translated'), keysOf('unknown')];
  const reasons = groups(say.reasons);

  return [
    say.head(fates.size),
    `  ${say.used(taken.length + translated.length, translated.length)}`,
    ...named([...taken, ...translated]),
    ...(reasons.length === 0 ? [] : [`  ${say.without(count(reasons))}`]),
    ...reasons.flatMap(({title, keys}) => [`    ${say.group(keys.length, title)}`, ...named(keys)]),

    ...(unknown.length === 0 ? [] : [`  ${say.unknown(unknown.length)}`, ...named(unknown)]),
    ...(decisions === 0 ? [] : [`  ${say.decisions(decisions)}:`]),
  ];
}

/** The last line: where the rest stands. */
export function translationNext(language: Language): string {
  return words[language].next;
}

function entriesOf<Name extends string>(record: Readonly<Record<Name, string>>): readonly (readonly [Name, string])[] {
  return Object.keys(record).flatMap((key) => (isKeyOf(record, key) ? [[key, record[key]] as const] : []));
}

function isKeyOf<Name extends string>(record: Readonly<Record<Name, string>>, key: string): key is Name {
  return Object.hasOwn(record, key);
}
