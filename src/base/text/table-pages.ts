// The tables that have a page in the console, in the order of their tabs. src/engine/workload/table-readers.ts reads
// them.

import type {Message} from '../core/message.ts';

export type TablePage = {
  readonly title: Message;
  /** The command that prints the table, such as `user list`. Without it, one is made with the topic's name. */
  readonly command?: string;
  /** The shortest pause between two readings in the console, for a table that is costly to read. */
  readonly pauseMs?: number;
};

const pages = {
  partitions: {title: {en: 'partitions', ko: '파티션'}},
  reservations: {title: {en: 'reservations', ko: '예약'}},
  qos: {title: {en: 'QOS', ko: 'QOS'}},
  fairshare: {title: {en: 'fair share', ko: '공정 배분'}},
  licenses: {title: {en: 'licences', ko: '라이선스'}},
  software: {title: {en: 'software', ko: '소프트웨어'}, pauseMs: 60_000},
  users: {title: {en: 'users', ko: '사용자'}, command: 'user list'},
  updates: {title: {en: 'updates', ko: '업데이트'}, pauseMs: 10_000},
  disks: {title: {en: 'disks', ko: '디스크'}, pauseMs: 30_000},
} satisfies Readonly<Record<string, TablePage>>;

export type TableTopic = keyof typeof pages;
export const tablePages: Readonly<Record<TableTopic, TablePage>> = pages;
export const tableTopics = Object.keys(pages).filter(isTableTopic);

export function isTableTopic(name: string): name is TableTopic {
  return Object.hasOwn(pages, name);
}
