// Compares every replicated table on the given servers.

import {toHpchaError} from '../../base/core/error.ts';
import {differenceLine, type GaleraComparison} from '../../base/core/galera-comparison.ts';
import {inPrimary} from '../../engine/cluster/mariadb.ts';
import type {HostInspector} from '../../engine/transport/host.ts';
import {readGaleraStatus} from '../../probes/mariadb/checks.ts';
import {compareTable, type TableResult} from './compare-table.ts';
import {listTables, readChecksums, tableName} from './read-tables.ts';

type NamedResult = TableResult & {readonly table: string};
type Log = (line: string) => void;

const maxListedTables = 20;
const statusTimeoutMs = 30_000;

/**
 * Resolves to null unless all servers stay in one Primary component from start to end. A server that restarts or is cut
 * off would otherwise seem to have unreadable tables.
 */
export async function compareServers(servers: readonly HostInspector[], log: Log): Promise<GaleraComparison | null> {
  const view = await commonView(servers, log);
  if (view === null) return null;
  const isSameView = async (): Promise<boolean> => (await commonView(servers, log)) === view;
  const tables = new Set((await Promise.all(servers.map(listTables))).flat().sort());
  const results: NamedResult[] = [];
  for (const id of tables) {
    const result = await compareTable(() => Promise.all(servers.map((server) => readChecksums(server, id))));
    if (result.kind === 'equal') continue;
    if (!(await isSameView())) return null;
    const named = {...result, table: tableName(id)};
    results.push(named);
    log(`${result.kind}: ${differenceLine(differenceOf(named))}`);
    for (const {host, copy, error} of result.servers) if (copy === 'unreadable') log(`${host}: ${error}`);
  }
  return (await isSameView()) ? summarize(servers, tables.size, results) : null;
}

async function commonView(servers: readonly HostInspector[], log: Log): Promise<string | null> {
  const views = await Promise.all(servers.map((server) => viewOf(server, log)));
  return new Set(views).size === 1 ? (views[0] ?? null) : null;
}

async function viewOf(server: HostInspector, log: Log): Promise<string | null> {
  try {
    const status = await readGaleraStatus(server, AbortSignal.timeout(statusTimeoutMs));
    const state = status['wsrep_local_state_comment'];
    if (inPrimary(status) && state === 'Synced')
      return `${status['wsrep_cluster_state_uuid']} ${status['wsrep_cluster_conf_id']}`;
    log(`${server.host}: ${status['wsrep_cluster_status']}, ${state}`);
  } catch (thrown) {
    log(String(toHpchaError(thrown, server.host).text));
  }
  return null;
}

function summarize(
  servers: readonly HostInspector[],
  total: number,
  results: readonly NamedResult[],
): GaleraComparison {
  const {different = [], undecided = []} = Object.groupBy(results, ({kind}) => kind);
  const sides = Map.groupBy(
    servers.map(({host}) => host),
    (_host, index) => different.map((result) => result.servers[index]?.variant).join('|'),
  );
  return {
    format: 1,
    at: new Date().toISOString(),
    sides: [...sides.values()],
    counts: {equal: total - results.length, different: different.length, undecided: undecided.length},
    different: different.slice(0, maxListedTables).map(differenceOf),
    undecided: undecided.slice(0, maxListedTables).map(({table}) => table),
  };
}

function differenceOf({table, servers}: NamedResult): GaleraComparison['different'][number] {
  return {table, copies: Object.fromEntries(servers.map(({host, copy}) => [host, copy]))};
}
