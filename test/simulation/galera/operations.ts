// What the operations of a recovery plan do to a simulated server. An operation without a model fails the simulation.

import {isPrimaryAlready, isStoppedAlready} from '../../../src/actions/mariadb/server.ts';
import type {Operation} from '../../../src/base/core/operation.ts';
import type {Group} from './group.ts';
import type {Server} from './server.ts';

/** Resolves to false if the command fails. `args` are the words after the one that names the command. */
type Command = (server: Server, args: readonly string[], group: Group) => Promise<boolean> | boolean;

export function isNeeded({kind, unless, state, masked}: Operation, server: Server): boolean {
  if (kind === 'unit') {
    const hasState = state === undefined || (state === 'started' ? server.unit === 'active' : server.isAtRest);
    return !hasState || (masked !== undefined && server.run.isMasked !== (masked === 'runtime'));
  }
  if (kind === 'line') return !server.grastate.isSafeToBootstrap;
  if (unless?.argv.join() === isPrimaryAlready.argv.join()) return !(server.answersSql && server.isPrimary);
  return unless?.argv.join() === isStoppedAlready.argv.join() ? !server.isAtRest : true;
}

export async function apply(operation: Operation, server: Server, group: Group): Promise<boolean> {
  if (operation.kind === 'unit') {
    if (operation.masked !== undefined) server.run.isMasked = operation.masked === 'runtime';
    if (operation.state === 'started') return start(server);
    return operation.state === undefined || stop(server);
  }
  if (operation.kind === 'line' && operation.line === 'safe_to_bootstrap: 1') {
    server.grastate.isSafeToBootstrap = true;
    return true;
  }
  return runCommand(server, operation.argv ?? operation.act?.argv ?? [operation.kind], group);
}

function runCommand(server: Server, argv: readonly string[], group: Group): Promise<boolean> | boolean {
  for (const [name, command] of Object.entries(commands)) {
    const index = argv.findIndex((word) => word.startsWith(name));
    if (index >= 0) return command(server, argv.slice(index + 1), group);
  }
  throw new Error(`no model of the operation ${argv.join(' ')}`);
}

export async function start(server: Server): Promise<boolean> {
  await server.host.until(() => server.unit !== 'deactivating');
  server.start();
  await server.host.until(() => server.unit !== 'activating');
  return server.unit === 'active';
}

export async function stop(server: Server): Promise<boolean> {
  server.stop();
  await server.host.until(() => server.unit !== 'deactivating');
  return true;
}

const succeed = (): boolean => true;

const commands: Readonly<Record<string, Command>> = {
  async 'hpcha-mariadb-hold'(server, [, ...command], group) {
    server.run.isHeld = true;
    const hasSucceeded = await runCommand(server, command, group);
    server.run.isHeld = true;
    return hasSucceeded;
  },
  systemctl(server, [verb]) {
    if (verb === 'mask') server.run.isMasked = true;
    return stop(server);
  },
  'hpcha-mariadb-record-intent'(server, [, , candidate]) {
    server.run.isHeld = true;
    server.candidate = candidate ?? server.candidate;
    return true;
  },
  'hpcha-galera-view'(server, [view]) {
    server.run.viewTried = view;
    return true;
  },
  'hpcha-galera-end'(server) {
    if (!['activating', 'deactivating'].includes(server.unit) || server.isReceiving) return false;
    server.kill('failed');
    return true;
  },
  async '--unit=hpcha-galera-recover'(server, _args, {world}) {
    if (server.process !== 'none') return false;
    await server.host.sleep(world.random.magnitude(500, 5_000));
    if (server.process === 'none') server.run.recovered = server.data.length;
    return true;
  },
  async 'hpcha-galera-wait'(server, [seconds], {world}) {
    const size = server.componentSize;
    await server.host.sleep(Number(seconds) * 1000);
    if (!server.answersSql) return false;
    const isUnchanged = !server.isPrimary && server.componentSize === size;
    server.run.waited = isUnchanged ? {component: `${size} ${server.host.name}`, at: world.scheduler.now} : null;
    return true;
  },
  async galera_new_cluster(server) {
    server.run.requestsBootstrap = true;
    await stop(server);
    const hasStarted = await start(server);
    server.run.requestsBootstrap = false;
    return hasStarted;
  },
  'hpcha-mariadb-pc-bootstrap'(server, _args, group) {
    const members = group.componentOf(server);
    if (!server.answersSql) return false;
    // Galera ignores the option in a Primary component.
    if (!members.some(({isPrimary}) => isPrimary)) group.makePrimary(members);
    return true;
  },
  'hpcha-mariadb-withdraw': stop,
  'rm -f /run/mariadb-wsrep-new-cluster'(server) {
    server.run.requestsBootstrap = false;
    return true;
  },
  true: succeed,
  'hpcha-galera-keep': succeed,
  mariadb: (server) => server.answersSql && server.isSynced,
};
