// Reads the cluster history from all controllers that run the web services.

import {type History, historyMonthSchema} from '../../base/core/cluster-history.ts';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import {jsonOrUndefined} from '../../base/core/json.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {parseAnyStored} from '../../base/text/stored.ts';
import {historyCommand} from '../../probes/history-command.ts';
import {controllersWith} from '../config/hosts.ts';
import type {ClusterConfig} from '../config/schema.ts';
import type {HostConnection, Transport} from '../transport/host.ts';
import {BoundedBytes} from '../transport/stream-buffers.ts';

/** `problems` has one sentence for each controller whose history is missing from `histories`. */
export type Histories = {readonly histories: readonly History[]; readonly problems: readonly Text[]};

const maxHistoryBytes = 128 * 1024 * 1024;

export async function readHistories(
  config: ClusterConfig,
  transport: Pick<Transport, 'connection'>,
  signal: AbortSignal,
): Promise<Histories> {
  const histories: History[] = [];
  const problems: Text[] = [];
  const results = await Promise.all(
    controllersWith(config, 'web').map(({hostname: host}) =>
      readHistory(transport.connection(host), signal).catch((thrown: unknown) =>
        t('the history on {host} was not read: {why}', {host, why: toHpchaError(thrown, host).what}),
      ),
    ),
  );
  for (const result of results) {
    if ('periods' in result) histories.push(result);
    else problems.push(result);
  }
  return {histories, problems};
}

async function readHistory(connection: HostConnection, signal: AbortSignal): Promise<History> {
  const bytes = new BoundedBytes(maxHistoryBytes);
  await connection.readLarge(historyCommand, (chunk) => bytes.add(chunk), signal);
  return parseHistory(bytes.bytes().toString('utf8'), connection.host);
}

/** An incident that spans two months is in both files, and the later record is the current one. */
export function parseHistory(text: string, where: string): History {
  const months = text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const month = historyMonthSchema.safeParse(jsonOrUndefined(line, parseAnyStored)).data;
      if (month !== undefined) return month;
      throw new HpchaError({code: 'parse', where, what: t('a file is damaged, or has the format of a later version')});
    })
    .sort((a, b) => (a.periods.at(-1)?.until ?? 0) - (b.periods.at(-1)?.until ?? 0));
  return {
    periods: months.flatMap(({periods}) => periods),
    incidents: [...new Map(months.flatMap(({incidents}) => incidents).map((each) => [each.id, each])).values()],
    verifications: months.flatMap(({verifications}) => verifications),
  };
}
