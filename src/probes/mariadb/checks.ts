// The Galera checks that plans may name. Running servers are queried by SQL, and stopped ones by their files.

import type {CheckResult} from '../../base/core/check.ts';
import {concat} from '../../base/core/message.ts';
import {retry} from '../../base/system/retry.ts';
import {t} from '../../base/text/phrases.ts';
import {committedSeqno} from '../../engine/cluster/galera-seqno.ts';
import {tlsModeOf} from '../../engine/cluster/galera-tls.ts';
import {incomingHosts, inPrimary, zeroUuid} from '../../engine/cluster/mariadb.ts';
import type {CheckContext, HostInspector} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, unknown, yes} from '../check-group.ts';
import {inspect} from '../host/checks.ts';
import {
  datadir,
  galeraFilesCommand,
  galeraProcessesCommand,
  galeraRecordsCommand,
  galeraRecordTimesCommand,
  galeraStateCommand,
  galeraStatusQuery,
  galeraVariablesQuery,
} from './commands.ts';
import {parseDatadir, parseGrastate} from './parse-datadir.ts';
import {parseGaleraRecords} from './parse-recovery.ts';

type Status = Readonly<Record<string, string>>;

const catchUpIntervalMs = 200;
/** A failure stops a run halfway, so a large change gets nearly all the time that one check may take. */
const catchUpTimeoutMs = 12_000;

export async function readGaleraStatus(server: HostInspector, signal: AbortSignal): Promise<Status> {
  const rows = await server.query(galeraStatusQuery, signal, {timeoutMs: 5_000});
  return Object.fromEntries(rows.map((row) => [row['Variable_name'] ?? '', row['Value'] ?? '']));
}

function statusOf(context: CheckContext, signal: AbortSignal): Promise<Status> {
  return readGaleraStatus(context.inspector(context.host), signal);
}

function describe(status: Status): string {
  const state = status['wsrep_local_state_comment'] || 'no state';
  return `${status['wsrep_cluster_status'] || 'no component'}, size ${status['wsrep_cluster_size'] || '?'}, ${state}`;
}

export const galeraChecks = {
  'galera-primary': async (context, _args: unknown, signal) => {
    const status = await statusOf(context, signal);
    return holds(inPrimary(status), describe(status));
  },

  /** Holds if the server responds and is not in a Primary component. */
  'galera-not-primary': async (context, _args: unknown, signal) => {
    const status = await statusOf(context, signal);
    return holds(!inPrimary(status), describe(status));
  },

  /** Holds if the node is Primary, Synced, connected and ready, so that it can serve clients and be a donor. */
  'galera-synced': async (context, _args: unknown, signal) => {
    const status = await statusOf(context, signal);
    const ready = status['wsrep_ready'] === 'ON' && status['wsrep_connected'] === 'ON';
    const synced = inPrimary(status) && status['wsrep_local_state'] === '4';
    return holds(ready && synced, describe(status));
  },

  /**
   * Arguments: `size`, the exact member count including any arbitrator, and `arbitrators`, how many more may have
   * joined.
   */
  'galera-size': async (context, args: {size: number; arbitrators?: number}, signal) => {
    const status = await statusOf(context, signal);
    const primary = inPrimary(status);
    const extraMembers = Number(status['wsrep_cluster_size'] ?? '') - args.size;
    const maxExtraMembers = args.arbitrators ?? 0;
    return holds(primary && extraMembers >= 0 && extraMembers <= maxExtraMembers, describe(status));
  },

  /** Argument: `size`, the minimum member count. */
  'galera-at-least': async (context, args: {size: number}, signal) => {
    const status = await statusOf(context, signal);
    const enough = Number(status['wsrep_cluster_size'] ?? '0') >= args.size;
    return holds(inPrimary(status) && enough, describe(status));
  },

  /** Holds if the node has that state UUID and has committed at least that seqno. */
  'galera-reached': async (context, args: {uuid: string; seqno: string}, signal) => {
    const status = await statusOf(context, signal);
    const uuid = status['wsrep_cluster_state_uuid'] ?? '';
    const committed = committedSeqno(status);
    const hasReachedSeqno = committed !== undefined && committed >= BigInt(args.seqno);
    return holds(uuid === args.uuid && hasReachedSeqno, `${uuid.slice(0, 8)} at ${committed ?? '?'}`);
  },

  /** Argument: `with`, a controller. Holds if the node soon applies what that one has committed. A stalled node does not. */
  'galera-caught-up': async (context, args: {with: string}, signal) => {
    const other = args.with;
    const wanted = committedSeqno(await readGaleraStatus(context.inspector(other), signal));
    if (wanted === undefined) return unknown(t('{host} reports no seqno', {host: other}));
    const own = await retry(async () => committedSeqno(await statusOf(context, signal)) ?? -1n, {
      until: (seqno) => seqno >= wanted,
      pauseMs: catchUpIntervalMs,
      timeoutMs: catchUpTimeoutMs,
      signal,
    });
    const params = {host: context.host, own: String(own), other, wanted: String(wanted)};
    const seqnos = t('{host} has applied the changes up to seqno {own}, and {other} up to {wanted}', params);
    if (own >= wanted) return yes(seqnos);
    return no(concat`${seqnos}. ${t('Check it with `hpcha-tui status`, and try again when it has caught up.')}`);
  },

  /** Argument: `old`, a state UUID. Holds if the node now has a different one. */
  'galera-new-history': async (context, args: {old: string}, signal) => {
    const status = await statusOf(context, signal);
    const uuid = status['wsrep_cluster_state_uuid'] ?? '';
    const isNew = uuid !== '' && uuid !== zeroUuid && uuid !== args.old;
    return holds(isNew, t('the state UUID is {uuid}', {uuid: uuid.slice(0, 8) || '?'}));
  },

  /** Argument: `as`, a controller. Holds if both nodes are in the same component with the same state UUID. */
  'galera-same-cluster': async (context, args: {as: string}, signal) => {
    const other = args.as;
    const [own, theirs] = await Promise.all([
      statusOf(context, signal),
      readGaleraStatus(context.inspector(other), signal),
    ]);
    const keys = ['wsrep_cluster_state_uuid', 'wsrep_cluster_status'];
    const same = keys.every((key) => own[key] !== undefined && own[key] !== '' && own[key] === theirs[key]);
    // Two clusters bootstrapped from the same data share a state UUID, but have no member in common.
    const [ours, others] = [incomingHosts(own), incomingHosts(theirs)];
    const areDisjoint = ours.length > 0 && others.length > 0 && !ours.some((member) => others.includes(member));
    const shown = (status: Status) =>
      `${(status['wsrep_cluster_state_uuid'] ?? '').slice(0, 8)} with ${incomingHosts(status).join(', ') || '?'}`;
    return holds(same && !areDisjoint, `here ${shown(own)}, ${other} ${shown(theirs)}`);
  },

  /** Holds if the running server uses TLS. With the argument `required`, it must also refuse plaintext. */
  'galera-tls': async (context, args: {required?: boolean}, signal) => {
    const rows = await context.inspector(context.host).query(galeraVariablesQuery, signal, {timeoutMs: 5_000});
    const mode = tlsModeOf(rows.find((row) => row['Variable_name'] === 'wsrep_provider_options')?.['Value'] ?? '');
    if (mode === 'required' || (mode === 'optional' && args.required !== true)) return yes(`TLS: ${mode}`);
    return no(t('the server accepts Galera connections without TLS; run `hpcha-tui setup`'));
  },

  /** Holds if there is no server process and no state transfer, and the unit is inactive or failed. */
  'galera-at-rest': async (context, _args: unknown, signal) => {
    const processes = await inspect(context, galeraProcessesCommand().argv, signal);
    if (processes.exitCode === 0) return no(`still running: ${processes.stdout.trim().replaceAll('\n', ', ')}`);
    if (processes.exitCode !== 1) return unknown(t('the process table cannot be read'));
    const argv = ['systemctl', 'show', '--value', '-p', 'ActiveState', '--', 'mariadb.service'] as const;
    const state = (await inspect(context, argv, signal)).stdout.trim();
    return holds(['inactive', 'failed'].includes(state), t('mariadb.service is {state}', {state}));
  },

  /** Holds if the data directory is missing or freshly installed: no state UUID and no user databases. */
  'galera-fresh': async (context, _args: unknown, signal) => {
    const {grastate, databases} = await readDatadir(context, signal);
    if (grastate === 'malformed') return no(t('grastate.dat is malformed'));
    if (grastate !== null && grastate.uuid !== zeroUuid)
      return no(t('the data belongs to the cluster with state UUID {uuid}', {uuid: grastate.uuid}));
    return databases.length === 0 ? yes(t('no user databases')) : no(`databases: ${databases.join(', ')}`);
  },

  /** Joining overwrites the data directory, so it may contain only data from a Galera cluster, or none. */
  'galera-no-foreign-data': async (context, _args: unknown, signal) => {
    const {grastate, databases} = await readDatadir(context, signal);
    if (grastate !== null) return yes(t('grastate.dat exists, so the data came from a Galera cluster'));
    return databases.length === 0
      ? yes(t('no user databases'))
      : no(t('existing user databases: {names}', {names: databases.join(', ')}));
  },

  /** Holds if a recovery has recorded the node's seqno and the data has not changed since. */
  'galera-position-recorded': (context, _args: unknown, signal) => positionRecorded(context, signal),

  /** Holds if grastate.dat lets Galera bootstrap from this node: safe_to_bootstrap is 1 and there is a state UUID. */
  'galera-safe-flag': async (context, _args: unknown, signal) => {
    const {grastate} = await readDatadir(context, signal);
    if (grastate === null || grastate === 'malformed') return no(t('grastate.dat is missing or malformed'));
    const safe = grastate.safeToBootstrap === true && grastate.uuid !== zeroUuid;
    return holds(safe, `${grastate.uuid.slice(0, 8)}, safe_to_bootstrap ${grastate.safeToBootstrap === true ? 1 : 0}`);
  },

  /** Holds if grastate.dat shows that this node left the cluster last, with a known seqno. */
  'galera-safe-to-bootstrap': async (context, _args: unknown, signal) => {
    const {grastate} = await readDatadir(context, signal);
    if (grastate === null || grastate === 'malformed') return no(t('grastate.dat is missing or malformed'));
    const safe = grastate.safeToBootstrap === true && grastate.uuid !== zeroUuid && grastate.seqno >= 0n;
    return holds(safe, `seqno ${grastate.seqno}, safe_to_bootstrap ${grastate.safeToBootstrap === true ? 1 : 0}`);
  },
} satisfies CheckGroup;

async function positionRecorded(context: CheckContext, signal: AbortSignal): Promise<CheckResult> {
  const [records, times] = await Promise.all([
    inspect(context, galeraRecordsCommand().argv, signal),
    inspect(context, galeraRecordTimesCommand().argv, signal),
  ]);
  const {recovered} = parseGaleraRecords(records.stdout, times.stdout);
  if (recovered === null) return no(t('no recovered seqno was recorded'));
  // A failed recovery is a result too. The action decides what follows from it.
  return yes(recovered.kind === 'error' ? recovered.why : `${recovered.uuid.slice(0, 8)} at ${recovered.seqno}`);
}

async function readDatadir(context: CheckContext, signal: AbortSignal) {
  const [listing, state] = await Promise.all([
    inspect(context, galeraFilesCommand().argv, signal),
    inspect(context, galeraStateCommand().argv, signal),
  ]);
  const {databases, files: names} = parseDatadir(listing, context.host);
  const prefix = `${datadir}/grastate.dat:`;
  const lines = state.stdout
    .split('\n')
    .filter((line) => line.startsWith(prefix))
    .map((line) => line.slice(prefix.length));
  return {databases, grastate: parseGrastate(lines.length > 0 || names.has('grastate.dat') ? lines : null)};
}
