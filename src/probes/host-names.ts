// Which controller a name means: decided by what it resolves to on the host that used it, not by how it is written.

import {controllerNamed} from '../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {ReadCommand} from '../core/argv.ts';
import type {HostReader} from '../transport/host.ts';
import {defineCommand} from './read-kit.ts';

export function resolveCommand(name: string): ReadCommand {
  return defineCommand('resolve-name', ['getent', 'ahostsv4', name], {answers: [0, 2], timeoutMs: 1500});
}

export function isAddress(name: string): boolean {
  return /^[\d.]+$/.test(name) || name.includes(':');
}

/** The addresses in getent's answer, each once. */
export function parseResolved(text: string): readonly string[] {
  return [...new Set(text.split('\n').flatMap((line) => /^\d{1,3}(?:\.\d{1,3}){3}(?= )/.exec(line) ?? []))];
}

/** A name server is not asked every two seconds, least of all one that does not answer. */
const cachedMs = 60_000;
const resolved = new WeakMap<
  ClusterConfig,
  Map<string, {readonly at: number; readonly addresses: readonly string[]}>
>();

/**
 * The configuration with each of `names` among the aliases of the controller that it stands for. One that does not resolve there
 * is matched by its first label. Nothing is asked where all names are known. Rejects only where the connection does.
 */
export async function withAliases(
  reader: HostReader,
  config: ClusterConfig,
  names: readonly string[],
  signal: AbortSignal,
): Promise<ClusterConfig> {
  const strange = [...new Set(names)].filter(
    (name) => /^\w[\w.-]*$/.test(name) && !isAddress(name) && !controllerNamed(config, name),
  );
  if (strange.length === 0) return config;
  const cache = resolved.get(config) ?? new Map();
  resolved.set(config, cache);
  const key = (name: string): string => `${reader.host} ${name}`;
  const due = strange.filter((name) => Date.now() - (cache.get(key(name))?.at ?? 0) > cachedMs);
  const results = due.length === 0 ? [] : await reader.readAll(due.map(resolveCommand), signal);
  for (const [index, result] of results.entries()) {
    const addresses = result.kind === 'output' ? parseResolved(result.output.stdout) : [];
    cache.set(key(due[index] ?? ''), {at: Date.now(), addresses});
  }
  const means = (name: string, controller: ControllerConfig): boolean => {
    const addresses: readonly string[] = cache.get(key(name))?.addresses ?? [];
    if (addresses.length === 0) return firstLabel(name) === firstLabel(controller.hostname);
    // Debian and Ubuntu give a machine's own name 127.0.1.1.
    return addresses.some(
      (address) => controllerNamed(config, address.startsWith('127.') ? reader.host : address) === controller,
    );
  };
  const controllers = config.nodes.controllers.map((each) => ({
    ...each,
    aliases: [...(each.aliases ?? []), ...strange.filter((name) => means(name, each))],
  }));
  return {...config, nodes: {...config.nodes, controllers}};
}

/** A controller's name or address as the configuration has it, which is what every rule compares; anybody else's stays. */
export function canonical(config: ClusterConfig, name: string, as: 'hostname' | 'ip_address'): string {
  const controller = controllerNamed(config, name);
  return controller === undefined || name === controller.hostname || name === controller.ip_address
    ? name
    : controller[as];
}

function firstLabel(name: string): string {
  return name.toLowerCase().split('.')[0] ?? name;
}
