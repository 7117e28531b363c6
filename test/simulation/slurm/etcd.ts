// The members of etcd: elections, requests that wait for a majority, and the expiry of leases.
//
// Only a leader keeps the deadlines of leases, and it renews them without asking the others. A new leader gives every
// lease its full time again. In old versions, a leader that was stuck goes on renewing leases after its replacement, and
// revokes those that it saw expire when it continues (etcd-io/etcd#15247).

import {majorityOf} from '../../../src/base/core/service.ts';
import type {HttpResponse} from '../../../src/controller/supervisor/system/system.ts';
import {EtcdData, jsonResponse} from './etcd-data.ts';
import type {Host} from './host.ts';
import type {Listener} from './network.ts';
import type {Process} from './process.ts';
import type {World} from './world.ts';

const heartbeatMs = 150;
const electionMs = 1000;
const requestTimeoutMs = 7000;

/** A member that takes itself for the leader. Its deadlines are on its own clock. */
type Leadership = {host: Host; process: Process; deadlines: Map<string, number>; patienceMs: number; wasStuck: boolean};

type Request = {host: Host; process: Process; call: string; body: string; at: number; respond(to: HttpResponse): void};

export class Etcd {
  readonly #world: World;
  readonly #data: EtcdData;
  #leaderships: Leadership[] = [];
  #newest: Leadership | null = null;
  #waiting: Request[] = [];
  #electionAt = 0;

  constructor(world: World) {
    this.#world = world;
    this.#data = new EtcdData((key, value) => world.observer.keyChanged(key, value));
    world.scheduler.after(0, this.#tick);
  }

  get leader(): Host | undefined {
    return this.#newest?.host;
  }

  memberOn(process: Process): Listener {
    const {scheduler, setup} = this.#world;
    const api = setup.etcd === 'old' ? '/v3beta/' : '/v3/';
    const handle = ({path, body}, respond): void => {
      const request = {host: process.host, process, call: path.slice(api.length), body, at: scheduler.now, respond};
      if (!path.startsWith(api)) respond({status: 404, body: Buffer.from('Not Found')});
      else if (!this.#tryRequest(request)) this.#waiting.push(request);
    };
    return {process, handle};
  }

  #works({etcd, faults}: Host): boolean {
    return etcd?.isRunning === true && faults.stalled === 0;
  }

  #hasMajority(host: Host): boolean {
    const {hosts, network} = this.#world;
    let votes = 0;
    for (const other of hosts) if (this.#works(other) && network.areLinked(host, other)) votes += 1;
    return this.#works(host) && votes >= majorityOf(hosts.length);
  }

  #leaderFor(host: Host): Leadership | null {
    const leader = this.#newest;
    if (!leader?.process.isAlive || !this.#works(host)) return null;
    return this.#world.network.areLinked(host, leader.host) && this.#hasMajority(leader.host) ? leader : null;
  }

  #tryRequest(request: Request): boolean {
    const response = this.#responseTo(request);
    if (response !== null) request.respond(response);
    return response !== null;
  }

  #responseTo(request: Request): HttpResponse | null {
    const {call, host, process, body} = request;
    if (call === 'lease/keepalive') return this.#renew(request);
    if (!call.startsWith('maintenance/')) return this.#apply(request);
    if (!process.isRunning) return null;
    const leader = this.#leaderFor(host)?.host;
    if (call === 'maintenance/status') return jsonResponse({header: {member_id: host.name}, leader: leader?.name});
    if (leader !== host) return jsonResponse({error: 'etcdserver: not leader'}, 400);
    const target = this.#world.hosts.find(({name}) => name === JSON.parse(body).targetID);
    if (!this.#hasMajority(target) || !this.#world.network.areLinked(host, target)) return null;
    this.#leaderships = this.#leaderships.filter((each) => each.host !== host);
    this.#promote(target);
    return jsonResponse({});
  }

  #apply({host, call, body}: Request): HttpResponse | null {
    const leader = this.#leaderFor(host);
    if (leader === null) return null;
    if (call === 'kv/range') return this.#data.range(body);
    const parsed = JSON.parse(body);
    if (call === 'kv/txn') return this.#data.transact(parsed);
    if (call === 'kv/deleterange') return this.#data.deleteRange(parsed);
    if (call === 'kv/lease/revoke') return this.#data.revoke(parsed.ID);
    if (call !== 'lease/grant') throw new Error(`the model of etcd lacks ${call}`);
    const ID = this.#data.grant(parsed.TTL);
    leader.deadlines.set(ID, leader.host.now() + parsed.TTL * 1000);
    return jsonResponse({ID, TTL: `${parsed.TTL}`});
  }

  #renew({host, process, body}: Request): HttpResponse | null {
    const {setup, observer} = this.#world;
    const own = this.#leaderships.find((each) => each.process === process);
    const responds = process.isRunning && (this.#works(host) || setup.etcd === 'old');
    const leader = own === undefined ? this.#leaderFor(host) : responds ? own : null;
    if (leader === null) return null;
    const {ID} = JSON.parse(body);
    const seconds = this.#data.leases.get(ID);
    const isReplaced = leader !== this.#newest;
    if (!leader.deadlines.has(ID) || (seconds === undefined && !isReplaced)) return jsonResponse({result: {ID}});
    // The renewal of an expired lease waits for its revocation.
    if (leader.deadlines.get(ID) <= leader.host.now()) return null;
    if (isReplaced && (leader.wasStuck || !this.#works(host))) observer.leaseMisreported();
    const granted = seconds ?? this.#world.leaseSeconds;
    leader.deadlines.set(ID, leader.host.now() + granted * 1000);
    return jsonResponse({result: {ID, TTL: `${granted}`}});
  }

  readonly #tick = (): void => {
    const {scheduler, random} = this.#world;
    this.#leaderships = this.#leaderships.filter((each) => this.#keepsLeading(each));
    if (!this.#leaderships.includes(this.#newest)) this.#newest = null;
    if (this.#newest !== null && this.#hasMajority(this.#newest.host))
      this.#electionAt = scheduler.now + random.integer(electionMs, 2 * electionMs);
    else if (scheduler.now >= this.#electionAt) this.#elect();
    if (this.#waiting.length > 0) this.#waiting = this.#waiting.filter((request) => this.#keepsWaiting(request));
    scheduler.after(heartbeatMs, this.#tick);
  };

  #keepsWaiting(request: Request): boolean {
    if (!request.process.isAlive) return false;
    if (this.#world.scheduler.now - request.at < requestTimeoutMs) return !this.#tryRequest(request);
    request.process.deliver(() => request.respond(jsonResponse({error: 'etcdserver: request timed out'}, 503)));
    return false;
  }

  #keepsLeading(leadership: Leadership): boolean {
    const {host, process} = leadership;
    if (!process.isAlive) return false;
    if (!this.#works(host)) {
      leadership.wasStuck = true;
      return true;
    }
    const leader = this.#leaderFor(host);
    if (leader === null) {
      leadership.patienceMs -= heartbeatMs;
      return leadership.patienceMs > 0;
    }
    const isReplaced = leader !== leadership;
    if (!isReplaced || (leadership.wasStuck && this.#world.setup.etcd === 'old')) this.#expire(leadership, isReplaced);
    leadership.patienceMs = this.#world.random.integer(electionMs, 2 * electionMs - heartbeatMs);
    leadership.wasStuck = false;
    return !isReplaced;
  }

  #expire({host, deadlines}: Leadership, isReplaced: boolean): void {
    for (const [id, deadline] of deadlines) {
      if (deadline > host.now()) continue;
      deadlines.delete(id);
      if (isReplaced && this.#data.leases.has(id)) {
        host.log(`etcd revokes lease ${id} as a former leader`);
        this.#world.observer.leaseMisreported();
      }
      this.#data.revoke(id);
    }
  }

  #elect(): void {
    const candidates = this.#world.hosts.filter((host) => this.#hasMajority(host));
    if (candidates.length > 0) this.#promote(this.#world.random.pick(candidates));
  }

  #promote(host: Host): void {
    const {random, scheduler} = this.#world;
    const deadlines = new Map([...this.#data.leases].map(([id, ttl]) => [id, host.now() + ttl * 1000 + electionMs]));
    this.#newest = {host, process: host.etcd, deadlines, patienceMs: electionMs, wasStuck: false};
    this.#leaderships = [...this.#leaderships.filter((each) => each.host !== host), this.#newest];
    this.#electionAt = scheduler.now + random.integer(electionMs, 2 * electionMs);
    host.log('etcd is the leader');
  }
}
