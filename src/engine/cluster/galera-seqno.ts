// Reads seqnos from a Galera server's status variables. They need bigint, because they have 64 bits.

import type {Status} from './mariadb.ts';

/** Returns undefined if the variable is missing, negative or not a number. */
export function parseSeqno(text: string | undefined): bigint | undefined {
  return text !== undefined && /^\d+$/.test(text) ? BigInt(text) : undefined;
}

export function committedSeqno(status: Status | null): bigint | undefined {
  return parseSeqno(status?.['wsrep_last_committed']);
}

/** Returns -1 if no server reports a committed seqno. */
export function highestSeqno(servers: readonly {readonly facts: {readonly status: Status | null}}[]): bigint {
  return servers.map(({facts}) => committedSeqno(facts.status) ?? -1n).reduce((a, b) => (a > b ? a : b), -1n);
}
