// Runs the product's plans of the automatic recovery on the simulated controllers. The decisions, the plans and the
// wait for starting servers are the real code. The watch script, the cluster lock and the Runner are modelled here.

import {planAutomaticRecovery} from '../../../src/actions/mariadb/auto-recover.ts';
import type {Check} from '../../../src/base/core/check.ts';
import type {Plan, PlanResult, Step} from '../../../src/base/core/plan.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {planAfterStart} from '../../../src/controller/galera-recovery/plan-after-start.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {lost, seen} from '../../actions/support/cluster.ts';
import type {Group} from './group.ts';
import {type Host, NoResponse} from './hosts.ts';
import {apply, isNeeded} from './operations.ts';
import {checks, galeraFacts, recoveryFacts} from './readings.ts';
import type {Server} from './server.ts';

const standbyMsPerRank = 180_000;
const maxRuns = 5;

function unlessSilent<Fallback>(fallback: Fallback) {
  return (thrown: unknown): Fallback => {
    if (thrown instanceof NoResponse) return fallback;
    throw thrown;
  };
}

export class Recovery {
  /** Called just before a step changes a host, so that a fault can hit exactly there. */
  onStep = (): void => undefined;
  lastRefusal = '';
  readonly #group: Group;
  readonly #config: ClusterConfig;
  readonly #auditLog = [];
  /** Only the holder releases the lock, also after its own power failure. */
  #lockHolder: Host | null = null;

  constructor(group: Group, config: ClusterConfig) {
    this.#group = group;
    this.#config = config;
  }

  get isIdle(): boolean {
    return this.#lockHolder === null;
  }

  /** Ends when the host loses power. */
  async watch(server: Server): Promise<void> {
    const {host} = server;
    const {world, servers} = this.#group;
    let troubledSince = null;
    for (let delayMs = 0; ; await host.sleep(delayMs + world.random.integer(500, 5_000))) {
      const needsRecovery = {active: !server.isPrimary, activating: true, failed: true}[server.unit];
      if (this.#lockHolder !== host && !(needsRecovery ?? server.run.isHeld)) {
        [troubledSince, delayMs] = [null, 0];
        continue;
      }
      troubledSince ??= world.scheduler.now;
      const hasStoodBy = world.scheduler.now - troubledSince >= standbyMsPerRank * servers.indexOf(server);
      const mayJoin = server.isAtRest && servers.some((peer) => peer.answersSql && world.reaches(host, peer.host));
      if (this.#lockHolder !== host && !hasStoodBy && !mayJoin) continue;
      await this.#attempt(host);
      delayMs = Math.min(delayMs + 5_000, 55_000);
    }
  }

  async #attempt(host: Host): Promise<void> {
    const {world} = this.#group;
    const clock = {monotonicMs: () => world.scheduler.now, sleep: (ms) => host.sleep(ms)};
    for (let runs = 0; runs < maxRuns; runs += 1) {
      this.#releaseLock(host);
      if (!this.isIdle) return;
      const result = await planAfterStart(() => this.#plan(host), clock);
      if (result.kind === 'refusal') {
        this.lastRefusal = result.findings.map(({code, where}) => `${code}@${where}`).join(' ');
        world.log(`${host.name} refuses: ${this.lastRefusal}`);
        return;
      }
      if (!(await this.#run(host, result.plan)) || result.kind === 'plan') return;
    }
  }

  #reachesMajority(from: Host): boolean {
    const {servers, world} = this.#group;
    return 2 * servers.filter(({host}) => world.reaches(from, host)).length > servers.length;
  }

  #releaseLock(host: Host): void {
    if (this.#lockHolder === host && this.#reachesMajority(host)) this.#lockHolder = null;
  }

  /** Every reading is taken at a time of its own. */
  async #plan(from: Host): Promise<PlanResult> {
    const [group, config] = [this.#group, this.#config];
    const address = `gcomm://${config.nodes.controllers.map(({ip_address}) => ip_address)}`;
    const readAll = async (read: (server: Server) => unknown) => {
      const reading = (server: Server) =>
        group.world.call(from, server.host, () => seen(read(server))).catch(unlessSilent(lost('no response')));
      return Object.fromEntries(
        await Promise.all(group.servers.map(async (each) => [each.host.name, await reading(each)])),
      );
    };
    const [mariadb, galeraRecovery] = await Promise.all([
      readAll((server) => galeraFacts(server, address)),
      readAll((server) => recoveryFacts(server, group)),
    ]);
    const empty = emptySnapshot(config.cluster.name, group.world.scheduler.now);
    const snapshot = {...empty, hosts: {...empty.hosts, mariadb, galeraRecovery}};
    return planAutomaticRecovery({snapshot, config, input: {}, overrides: [], past: this.#auditLog});
  }

  async #run(host: Host, plan: Plan): Promise<boolean> {
    const {world} = this.#group;
    await host.sleep(world.random.magnitude(200, 4_000));
    if (!this.isIdle || !this.#reachesMajority(host)) return false;
    this.#lockHolder = host;
    const summary = (each?: Plan): string => JSON.stringify([each?.decidedBy, each?.steps.map(({id}) => id)]);
    const isUnchanged = summary((await this.#plan(host)).plan) === summary(plan);
    world.log(`${host.name} ${isUnchanged ? 'runs' : 'drops'}: ${plan.title}`);
    const isDone = isUnchanged && (await this.#execute(host, plan));
    const result = isDone ? 'done' : 'failed';
    this.#auditLog.push({action: plan.action, runId: 'run', result, touched: isUnchanged, at: world.scheduler.now});
    this.#releaseLock(host);
    return isDone;
  }

  async #execute(from: Host, {stages, steps}: Plan): Promise<boolean> {
    let hasFailed = false;
    const inOrder = async (own: readonly Step[]): Promise<void> => {
      for (const step of own) {
        if (await this.#step(from, step).catch(unlessSilent(false))) continue;
        this.#group.world.log(`failed: ${step.id}`);
        hasFailed = true;
        return;
      }
    };
    for (const {id, mode, when} of stages) {
      if (hasFailed !== (when === 'after-failure')) continue;
      const own = steps.filter(({stage}) => stage === id);
      await Promise.all((mode === 'rolling' ? [own] : [...Map.groupBy(own, ({on}) => on).values()]).map(inOrder));
    }
    return !hasFailed;
  }

  async #step(from: Host, {on, operation, before, after, timeoutMs, receives}: Step): Promise<boolean> {
    const group = this.#group;
    const {scheduler} = group.world;
    const onServer = <Result>(name: string, action: (server: Server) => Result) => {
      const server = group.servers.find(({host}) => host.name === name);
      return group.world.call(from, server.host, () => action(server));
    };
    const holds = ({name, args, on: host = on}: Check) =>
      onServer(host, (server) => checks[name](server, args, group)).catch(unlessSilent(false));
    const allHold = async (all: readonly Check[]) => (await Promise.all(all.map(holds))).every(Boolean);
    if (await onServer(on, (server) => isNeeded(operation, server))) {
      if (!(await allHold(before))) return false;
      this.onStep();
      // systemd ends a start that makes no progress after 900 s.
      const timeout = from.sleep(receives === undefined ? timeoutMs : 900_000).then(() => false);
      if (!(await Promise.race([onServer(on, (server) => apply(operation, server, group)), timeout]))) return false;
    }
    const deadline = scheduler.now + timeoutMs;
    for (let pauseMs = 200; !(await allHold(after)); pauseMs = Math.min(2 * pauseMs, 10_000)) {
      if (scheduler.now >= deadline) return false;
      await from.sleep(pauseMs);
    }
    return true;
  }
}
