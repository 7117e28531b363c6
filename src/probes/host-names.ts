// Maps host names found in service configurations to controllers, by resolving them on the host that uses them.

import type {ReadCommand} from '../base/core/read-command.ts';
import {shortName} from '../base/core/short-name.ts';
import {controllerNamed} from '../engine/config/hosts.ts';
import {replicationAddress} from '../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../engine/config/schema.ts';
import type {HostReader} from '../engine/transport/host.ts';
import {defineCommand} from './read-kit.ts';

export function resolveCommand(name: string): ReadCommand {
  return defineCommand('resolve-name', ['getent', 'ahostsv4', name], {acceptedExitCodes: [0, 2], timeoutMs: 1500});
}

export function isAddress(name: string): boolean {
  return /^[\d.]+$/.test(name) || name.includes(':');
}

/** Returns the distinct addresses in the output of getent. */
export function parseResolved(text: string): readonly string[] {
  return [...new Set(text.split('\n').flatMap((line) => /^\d{1,3}(?:\.\d{1,3}){3}(?= )/.exec(line) ?? []))];
}

/** Results are cached so that a DNS server, especially an unresponsive one, is not queried every two seconds. */
const cacheTtlMs = 60_000;
const resolutionCaches = new WeakMap<
  ClusterConfig,
  Map<string, {readonly at: number; readonly addresses: readonly string[]}>
>();

/**
 * Returns the configuration with each of `names` added to the aliases of the controller that it resolves to. A name
 * that does not resolve on the reader's host is matched by its first label. No command runs if all names are already
 * known. Rejects only if the connection fails.
 */
export async function withAliases(
  reader: HostReader,
  config: ClusterConfig,
  names: readonly string[],
  signal: AbortSignal,
): Promise<ClusterConfig> {
  const unknownNames = [...new Set(names)].filter(
    (name) => /^\w[\w.-]*$/.test(name) && !isAddress(name) && !controllerNamed(config, name),
  );
  if (unknownNames.length === 0) return config;
  const cache = resolutionCaches.get(config) ?? new Map();
  resolutionCaches.set(config, cache);
  const key = (name: string): string => `${reader.host} ${name}`;
  const namesToResolve = unknownNames.filter((name) => Date.now() - (cache.get(key(name))?.at ?? 0) > cacheTtlMs);
  const results = namesToResolve.length === 0 ? [] : await reader.readAll(namesToResolve.map(resolveCommand), signal);
  for (const [index, result] of results.entries()) {
    const addresses = result.kind === 'output' ? parseResolved(result.output.stdout) : [];
    cache.set(key(namesToResolve[index] ?? ''), {at: Date.now(), addresses});
  }
  const refersTo = (name: string, controller: ControllerConfig): boolean => {
    const addresses: readonly string[] = cache.get(key(name))?.addresses ?? [];
    if (addresses.length === 0) return firstLabel(name) === firstLabel(controller.hostname);
    // Debian and Ubuntu map a host's own name to 127.0.1.1.
    return addresses.some(
      (address) => controllerNamed(config, address.startsWith('127.') ? reader.host : address) === controller,
    );
  };
  const controllers = config.nodes.controllers.map((each) => ({
    ...each,
    aliases: [...(each.aliases ?? []), ...unknownNames.filter((name) => refersTo(name, each))],
  }));
  return {...config, nodes: {...config.nodes, controllers}};
}

/**
 * Returns a controller's name or address as written in the configuration, which is the form that all rules compare.
 * Other names are returned unchanged.
 */
export function canonicalName(config: ClusterConfig, name: string, as: 'hostname' | 'replication'): string {
  const controller = controllerNamed(config, name);
  if (controller === undefined || name === controller.hostname) return name;
  if (as === 'replication') return replicationAddress(controller);
  return name === controller.ip_address ? name : controller.hostname;
}

function firstLabel(name: string): string {
  return shortName(name).toLowerCase();
}
