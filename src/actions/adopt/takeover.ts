// What the parts of a takeover share: the machines as they were found, and steps that are done once.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {type InventoryFacts, takeoverFolder} from '../../core/facts/host.ts';
import type {ExecOperation} from '../../core/operation.ts';
import type {HostName, ManagedService} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {shellProgram} from '../command-operations.ts';
import type {StepSpec} from '../step.ts';

export type Takeover = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly inventories: ReadonlyMap<HostName, InventoryFacts>;
};

export type Work = Omit<StepSpec, 'stage'>;

export function program(name: string, ...args: readonly string[]): Argv {
  return shellProgram(`adopt/${name}`, ...args);
}

export function unlessWell(argv: Argv, command: Argv): ExecOperation {
  return {kind: 'exec', argv, unless: {argv: command, expect: {kind: 'exit', codes: [0]}}};
}

/** For what leaves no trace that could be told from the new state, such as the stop of an old daemon. */
export function once(name: string, argv: Argv): ExecOperation {
  const mark = `${takeoverFolder}/${name}`;
  return unlessWell(program('once', mark, ...argv), ['test', '-e', mark]);
}

export function hostsWith({config}: Takeover, service: ManagedService): readonly HostName[] {
  return controllersOf(config, service).map(({hostname}) => hostname);
}

export function hasFile({inventories}: Takeover, host: HostName, path: string): boolean {
  return inventories.get(host)?.files.includes(path) === true;
}

/** Units of the replaced scripts' web site, and its parts of nginx. */
const oldWebUnits = [
  'auth_backend',
  'dashboard_backend',
  'websocket_service',
  'cae_backend',
  'cae_automation',
  'saml_idp',
  'prometheus',
  'node_exporter',
];
export const oldSites = ['/etc/nginx/conf.d/auth-portal.conf', '/etc/nginx/conf.d/hpc-portal.conf'];

/** None without the portal itself: a Prometheus alone is somebody's own. */
export function oldWebUnitsOn(takeover: Takeover, host: HostName): readonly string[] {
  const units = oldWebUnits.filter((unit) => hasFile(takeover, host, `/etc/systemd/system/${unit}.service`));
  return units.some((unit) => unit.endsWith('_backend')) ? units : [];
}
