// What the parts of an adoption share: the hosts as they were found, and operations that run only once.

import type {Argv} from '../../base/core/argv.ts';
import {adoptionDirectory, type InventoryFacts} from '../../base/core/facts/inventory.ts';
import type {ExecOperation} from '../../base/core/operation.ts';
import type {HostName, ManagedService} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram} from '../command-operations.ts';
import type {StepSpec} from '../step.ts';

export type Adoption = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly inventories: ReadonlyMap<HostName, InventoryFacts>;
};

export type AdoptionStep = Omit<StepSpec, 'stage'>;

export function adoptProgram(name: string, ...args: readonly string[]): Argv {
  return shellProgram(`adopt/${name}`, ...args);
}

export function runUnless(argv: Argv, condition: Argv): ExecOperation {
  return {kind: 'exec', argv, unless: {argv: condition, expect: {kind: 'exit', codes: [0]}}};
}

/** Uses a marker file, for a change that cannot be detected afterwards, such as the stop of an old daemon. */
export function adoptOnce(name: string, argv: Argv): ExecOperation {
  const mark = `${adoptionDirectory}/${name}`;
  return runUnless(adoptProgram('once', mark, ...argv), ['test', '-e', mark]);
}

export function hostsWith({config}: Adoption, service: ManagedService): readonly HostName[] {
  return controllersWith(config, service).map(({hostname}) => hostname);
}

export function hostHasFile({inventories}: Adoption, host: HostName, path: string): boolean {
  return inventories.get(host)?.files.includes(path) === true;
}

/** The units and nginx sites of the portal that the replaced shell scripts installed. */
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

/** Empty unless the old portal itself is installed, because a Prometheus without it belongs to the site. */
export function oldWebUnitsOn(adoption: Adoption, host: HostName): readonly string[] {
  const units = oldWebUnits.filter((unit) => hostHasFile(adoption, host, `/etc/systemd/system/${unit}.service`));
  return units.some((unit) => unit.endsWith('_backend')) ? units : [];
}
