// The replicas of Slurm's state on all voters, as one host uses them.
//
// Invariant: a pack is on the disks of a majority before any committed generation names it. Every majority can
// therefore supply every pack of the last saved generation.

import {majorityOf} from '../../../base/core/service.ts';
import {leasePorts} from '../../../base/core/slurm-lease.ts';
import {errorText} from '../runtime.ts';
import {DamagedStateError} from '../state/damage.ts';
import {type Generation, newestFirst} from '../state/generation.ts';
import {type Pack, packIdOf} from '../state/pack.ts';
import type {HttpClient, HttpRequest, System} from '../system/system.ts';
import type {LocalStore} from './local-store.ts';

const transferTimeoutMs = 20_000;

/** A failover waits this long for the host that it replaces, which is usually down. */
const tailTimeoutMs = 400;

/**
 * A peer with this many unfinished transfers gets a pack only if the others do not accept it promptly. That bounds the
 * memory and the connections that a slow or failed peer takes. It fetches the packs that it lacks on its own.
 */
const maxBacklog = 4;
const backlogDelayMs = 1000;

export class Replicas {
  readonly #system: System;
  readonly local: LocalStore;
  readonly #http: HttpClient;
  readonly #peers: readonly string[];
  readonly #backlogs = new Map<string, number>();

  /** `peers`: the addresses of the other voters. */
  constructor(system: System, local: LocalStore, http: HttpClient, peers: readonly string[]) {
    this.#system = system;
    this.local = local;
    this.#http = http;
    this.#peers = peers;
  }

  /** From this host's disk, or else from any peer that has it intact. */
  readonly loadPack = async (id: string): Promise<Buffer> => {
    const own = await this.local.readPack(id);
    if (own !== null) return own;
    // This host is the first that lacks it.
    let lacking = 1;
    const fetchFrom = async (address: string): Promise<Buffer> => {
      const request = {address, port: leasePorts.store, path: `/packs/${id}`, timeoutMs: transferTimeoutMs};
      const {status, body} = await this.#http({...request, method: 'GET'});
      if (status === 200 && (await packIdOf(this.#system, body)) === id) return body;
      if (status === 404) lacking += 1;
      throw new Error(`${address}: ${status === 200 ? 'wrong checksum' : body.toString().slice(0, 200)}`);
    };
    const bytes = await Promise.any(this.#peers.map(fetchFrom)).catch((cause: unknown) => {
      // A majority had the pack, so a majority can lack it only through damage.
      const Failure = lacking >= majorityOf(this.#peers.length + 1) ? DamagedStateError : Error;
      throw new Failure(`no reachable controller has an intact pack ${id.slice(0, 12)} (${errorText(cause)})`, {cause});
    });
    await this.local.writePack({id, bytes});
    return bytes;
  };

  /** Resolves when a majority of the voters, this host included, has each of the packs on disk. */
  async replicate(ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.sendToMajority({id, bytes: await this.loadPack(id)});
  }

  /** Resolves when enough peers have the pack on disk to be a majority with this host. */
  sendToMajority({id, bytes}: Pack): Promise<void> {
    const needed = majorityOf(this.#peers.length + 1) - 1;
    const errors: string[] = [];
    let stored = 0;
    const backlogOf = (address: string): number => this.#backlogs.get(address) ?? 0;
    const cancellations: (() => void)[] = [];
    return new Promise<void>((resolve, reject) => {
      const send = (address: string): void => {
        this.#backlogs.set(address, backlogOf(address) + 1);
        this.#request(address, {method: 'PUT', path: `/packs/${id}`, body: bytes, timeoutMs: transferTimeoutMs})
          .finally(() => this.#backlogs.set(address, backlogOf(address) - 1))
          .then(
            () => {
              stored += 1;
              if (stored >= needed) resolve();
            },
            (thrown: unknown) => {
              errors.push(errorText(thrown));
              if (this.#peers.length - errors.length < needed)
                reject(new Error(`no majority of the state stores accepts it: ${errors.toSorted().join('; ')}`));
            },
          );
      };
      for (const address of this.#peers) {
        if (backlogOf(address) < maxBacklog) send(address);
        else cancellations.push(this.#system.after(backlogDelayMs, () => send(address)));
      }
    }).finally(() => {
      for (const cancel of cancellations) cancel();
    });
  }

  /**
   * The newest generation of the head's own term that any reachable host has captured. No slurmctld has served from the
   * head since, because each new term commits before it serves. So a tail is simply the same state with its last
   * changes.
   */
  async newestTail(head: Generation): Promise<Generation | undefined> {
    const own = (await this.local.tails()).map(({generation}) => generation);
    const isOwnTerm = own.some(({termId}) => termId === head.termId);
    const tails = isOwnTerm ? own : await this.#listOnPeers<Generation>('/tails', tailTimeoutMs);
    return newestFirst(tails).find(({termId, sequence}) => termId === head.termId && sequence > head.sequence);
  }

  /** The generations on this host and on every peer that responds, newest first. */
  async generations(): Promise<readonly Generation[]> {
    return newestFirst([
      ...(await this.local.generations()),
      ...(await this.#listOnPeers<Generation>('/generations', 3000)),
    ]);
  }

  votingPeers(): Promise<readonly string[]> {
    return this.#listOnPeers<string>('/vote', 2000);
  }

  /** A peer that does not respond contributes nothing; the callers promise no more than what is reachable. */
  async #listOnPeers<Item>(path: string, timeoutMs: number): Promise<readonly Item[]> {
    const responses = await Promise.allSettled(
      this.#peers.map((address) => this.#request(address, {method: 'GET', path, timeoutMs})),
    );
    return responses.flatMap((each): Item[] => (each.status === 'fulfilled' ? JSON.parse(`${each.value}`) : []));
  }

  async #request(address: string, request: Omit<HttpRequest, 'address' | 'port'>): Promise<Buffer> {
    const {status, body} = await this.#http({...request, address, port: leasePorts.store});
    if (status !== 200) throw new Error(`${address}: ${body.toString().slice(0, 200)}`);
    return body;
  }
}
