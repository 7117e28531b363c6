// Serves this host's replica, its vote and its view of the compute nodes to the other controllers. Only a client with a
// certificate of the cluster's CA can connect.

import {unreachableAsStandby, unreachableNodesPath} from '../slurmd-reach.ts';
import {isPackId, packIdOf} from '../state/pack.ts';
import type {HttpResponse, ReceivedRequest, System} from '../system/system.ts';
import type {LocalStore} from './local-store.ts';

const respond = (status: number, body: Buffer | string): HttpResponse => ({status, body: Buffer.from(body)});

export type ServedStore = {
  readonly store: LocalStore;
  /** This host's name while its etcd member is part of a majority; else nothing. */
  vote(): readonly string[];
};

export async function handleStoreRequest(
  system: System,
  {store, vote}: ServedStore,
  {method, path, body}: ReceivedRequest,
): Promise<HttpResponse> {
  if (method === 'GET' && path === '/vote') return respond(200, JSON.stringify(vote()));
  if (method === 'GET' && path === '/generations') return respond(200, JSON.stringify(await store.generations()));
  if (method === 'GET' && path === '/tails')
    return respond(200, JSON.stringify((await store.tails()).map(({generation}) => generation)));
  if (method === 'POST' && path === unreachableNodesPath)
    return respond(200, JSON.stringify(await unreachableAsStandby(system, JSON.parse(body.toString()))));
  const id = path.replace(/^\/packs\//, '');
  if (!isPackId(id)) return respond(404, 'no such path');
  if (method === 'GET') {
    const bytes = await store.readPack(id);
    return bytes === null ? respond(404, 'not there') : {status: 200, body: bytes};
  }
  if ((await packIdOf(system, body)) !== id) return respond(400, 'wrong checksum');
  await store.writePack({id, bytes: body});
  return respond(200, '');
}
