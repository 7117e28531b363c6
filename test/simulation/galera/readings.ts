// What the probes and the checks of a plan see of a simulated server.

import type {GaleraFacts, GaleraRecoveryFacts} from '../../../src/base/core/facts/galera.ts';
import {bootstrapFlag} from '../../../src/probes/mariadb/commands.ts';
import {historyA, rested, unit} from '../../actions/support/cluster.ts';
import type {Group} from './group.ts';
import type {Server} from './server.ts';

export function galeraFacts(server: Server, configuredAddress: string): GaleraFacts {
  const {grastate, run} = server;
  const process = server.isReceiving ? 'sst' : 'running';
  return {
    ...rested(BigInt(grastate.seqno), grastate.isSafeToBootstrap),
    unit: {...unit('mariadb.service', server.unit), enabled: run.isMasked ? 'masked-runtime' : 'enabled'},
    process: server.process === 'none' ? 'none' : process,
    gvwstate: server.savedView === null ? 'none' : 'present',
    configuredAddress,
    bootstrapLeftovers: run.requestsBootstrap ? [bootstrapFlag] : [],
    ...(server.answersSql && {sqlError: null, variables: {wsrep_on: 'ON'}, status: statusOf(server)}),
  };
}

function statusOf({isPrimary, isSynced, componentSize, data, host}: Server): GaleraFacts['status'] {
  return {
    wsrep_cluster_status: isPrimary ? 'Primary' : 'non-Primary',
    wsrep_cluster_state_uuid: historyA,
    wsrep_cluster_size: `${componentSize}`,
    wsrep_local_state: isSynced ? '4' : '0',
    wsrep_local_state_comment: isSynced ? 'Synced' : 'Initialized',
    wsrep_last_committed: `${data.length}`,
    ...(!isPrimary && {wsrep_incoming_addresses: host.name}),
  };
}

export function recoveryFacts(server: Server, {servers, world}: Group): GaleraRecoveryFacts {
  const {savedView, run, host, candidate} = server;
  const secondsSince = (ms: number): number => Math.floor((world.scheduler.now - ms) / 1000);
  const peers = servers.filter((peer) => peer !== server);
  return {
    recovered: run.recovered === null ? null : {kind: 'position', uuid: historyA, seqno: BigInt(run.recovered)},
    savedView: savedView && {id: `${savedView.number}`, members: savedView.members},
    viewTried: run.viewTried,
    lastOut: null,
    waited: run.waited && {component: run.waited.component, agoSeconds: secondsSince(run.waited.at)},
    answers: Object.fromEntries(
      peers.map((peer) => [peer.host.name, peer.process === 'connected' && world.areConnected(host, peer.host)]),
    ),
    ...(server.process !== 'none' && {serverAgeSeconds: secondsSince(server.startedAt)}),
    automatic: {isHeld: run.isHeld, candidate, hasUnfinishedWork: false},
  };
}

const isServingPrimary = (server: Server): boolean => server.answersSql && server.isPrimary;

export const checks: Readonly<Record<string, (server: Server, args, group: Group) => boolean>> = {
  'galera-at-rest': (server) => server.isAtRest,
  'galera-primary': isServingPrimary,
  'galera-not-primary': (server) => server.answersSql && !server.isPrimary,
  'galera-synced': (server) => server.answersSql && server.isSynced,
  'galera-size': (server, {size}) => isServingPrimary(server) && server.componentSize === size,
  'galera-at-least': (server, {size}) => isServingPrimary(server) && server.componentSize >= size,
  'galera-reached': (server, {seqno}) => server.answersSql && server.data.length >= Number(seqno),
  'galera-safe-flag': (server) => server.grastate.isSafeToBootstrap,
  'galera-position-recorded': (server) => server.run.recovered !== null,
  'galera-same-cluster': (server, args, group) => sharesView(server, [args.as], group),
  'verify-same-row': (server, {hosts}, group) => sharesView(server, hosts, group),
};

function sharesView(server: Server, hosts: readonly string[], {servers}: Group): boolean {
  return servers
    .filter(({host}) => hosts.includes(host.name))
    .every((peer) => isServingPrimary(peer) && peer.lastPrimary === server.lastPrimary);
}
