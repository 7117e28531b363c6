// A model of Galera's membership and replication. It also checks the two safety guarantees, at the only moments at
// which they can break: when a component becomes Primary, and when a server becomes Synced.

import {Violation} from '../simulation.ts';
import {Host, type World} from './hosts.ts';
import {Server} from './server.ts';

/** A Primary view. A later one has a higher number. */
export type View = {readonly number: number; readonly members: readonly string[]};

const flushWithinMs = 800;

export class Group {
  readonly world: World;
  readonly servers: readonly Server[];
  /** The commits that a client has seen succeed. */
  readonly #acknowledged: string[] = [];
  readonly #departed = new Set<string>();
  #counter = 0;

  constructor(world: World, names: readonly string[]) {
    this.world = world;
    this.servers = names.map((name) => new Server(new Host(name, world.scheduler), this));
    for (const server of this.servers)
      Object.assign(server, {unit: 'active', process: 'connected', identity: this.newIdentity(server)});
    this.makePrimary(this.servers);
  }

  get isHealthy(): boolean {
    const {length} = this.servers;
    return this.servers.every((server) => server.answersSql && server.isSynced && server.componentSize === length);
  }

  newIdentity({host}: Server): string {
    return `${host.name}#${++this.#counter}`;
  }

  /** The members need a moment to agree on a new view. Until then they keep reporting the old one. */
  noticeChange(): void {
    this.world.scheduler.after(this.world.random.integer(300, 3_000), () => this.#installViews());
  }

  /** A member that leaves in order does not count against the quorum. */
  leave(server: Server): void {
    this.#departed.add(server.identity);
    Object.assign(server, {isPrimary: false, isSynced: false});
    this.#installViews();
  }

  componentOf(server: Server): readonly Server[] {
    const isConnected = (peer: Server): boolean =>
      peer.process === 'connected' && server.host.isRunning && this.world.reaches(server.host, peer.host);
    return this.servers.filter((peer) => peer === server || isConnected(peer));
  }

  #installViews(becomesPrimary: readonly Server[] = []): void {
    const done = new Set(becomesPrimary);
    const primaries = [];
    for (const server of this.servers) {
      if (server.process !== 'connected' || done.has(server)) continue;
      const members = this.componentOf(server).filter((member) => !done.has(member));
      for (const member of members) done.add(member);
      if (this.#hasQuorum(members)) primaries.push(members);
      else for (const member of members) this.#becomeNonPrimary(member, members.length);
    }
    if (becomesPrimary.length > 0) primaries.push(becomesPrimary);
    if (primaries.length > 1) throw new Violation('one Primary component', primaries.map(names).join(' and '));
    for (const members of primaries) this.#installPrimary(members);
  }

  /** A bootstrap, or pc.bootstrap. */
  makePrimary(members: readonly Server[]): void {
    for (const member of members) member.lastPrimary = null;
    this.#installViews(members);
  }

  /** A majority of the current view keeps the Primary component. To regain it takes every member of the last one. */
  #hasQuorum(members: readonly Server[]): boolean {
    const views = members.flatMap(({lastPrimary}) => lastPrimary ?? []);
    const last = views.toSorted((a, b) => b.number - a.number)[0];
    if (last === undefined) return false;
    const present = members.filter(({lastPrimary}) => lastPrimary === last);
    if (present.length === last.members.length) return true;
    const departed = last.members.filter((identity) => this.#departed.has(identity)).length;
    const current = present.filter(({isPrimary}) => isPrimary);
    return current.some(({isSynced}) => isSynced) && 2 * current.length + departed > last.members.length;
  }

  #becomeNonPrimary(server: Server, componentSize: number): void {
    if (server.isPrimary) this.world.log(`${server.host.name} is non-Primary`);
    if (server.isReceiving) server.abort();
    else Object.assign(server, {isPrimary: false, isSynced: false, componentSize});
  }

  #installPrimary(members: readonly Server[]): void {
    const [{lastPrimary: previous}] = members;
    const isUnchanged = members.every(({isPrimary, lastPrimary}) => isPrimary && lastPrimary === previous);
    if (isUnchanged && previous?.members.length === members.length) return;
    const synced = members.filter(({isSynced}) => isSynced);
    const [{data: newest}] = (synced.length > 0 ? synced : members).toSorted((a, b) => b.data.length - a.data.length);
    const view = {number: ++this.#counter, members: members.map(({identity}) => identity)};
    const data = [...newest, `view ${view.number}`];
    this.world.log(`Primary: ${names(members)} at seqno ${data.length}`);
    for (const member of members) {
      const wasReceiving = member.isReceiving;
      Object.assign(member, {isPrimary: true, lastPrimary: view, savedView: view, componentSize: members.length});
      member.grastate.isSafeToBootstrap = members.length === 1;
      member.unflushed = 0;
      if (member.data.length === newest.length) this.#synchronize(member, data);
      else if (!wasReceiving) member.whileAlive(this.world.random.magnitude(500, 8_000), () => this.#transfer(member));
    }
  }

  #transfer(joiner: Server): void {
    if (!joiner.isReceiving) return;
    const donor = this.componentOf(joiner).find(({isSynced}) => isSynced);
    if (donor === undefined || joiner.data.length > donor.data.length) joiner.abort();
    else this.#synchronize(joiner, donor.data);
  }

  /** An IST only appends, so a server keeps whatever it had under the same seqnos. */
  #synchronize(server: Server, groupData: readonly string[]): void {
    server.data = [...server.data, ...groupData.slice(server.data.length)];
    const has = new Set(server.data);
    const lost = this.#acknowledged.filter((commit) => !has.has(commit));
    if (lost.length > 0)
      throw new Violation('no committed transaction is lost', `${server.host.name} is Synced without ${lost}`);
    if (!server.isSynced) server.becomeSynced();
  }

  /** A commit needs every member of the view. When it is acknowledged, it is durable only on its own server. */
  commit(origin: Server): void {
    if (!origin.answersSql || !origin.isSynced || !origin.host.isRunning) return;
    const members = this.componentOf(origin).filter(({lastPrimary}) => lastPrimary === origin.lastPrimary);
    if (members.length < origin.lastPrimary.members.length) return;
    const commit = `commit ${++this.#counter}`;
    for (const member of members.filter(({isSynced}) => isSynced)) {
      member.data = [...member.data, commit];
      member.unflushed = member === origin ? 0 : member.unflushed + 1;
      member.whileAlive(this.world.random.integer(0, flushWithinMs), () => {
        member.unflushed = 0;
      });
    }
    this.#acknowledged.push(commit);
  }
}

function names(servers: readonly Server[]): string {
  return servers.map(({host}) => host.name).join(', ');
}
