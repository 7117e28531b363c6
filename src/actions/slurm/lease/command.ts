// How plans call the supervisor's commands on a controller, and the checks that they wait for.

import type {Argv} from '../../../base/core/argv.ts';
import type {Check} from '../../../base/core/check.ts';
import {executablePath} from '../../../base/core/executable-path.ts';
import type {HostName} from '../../../base/core/service.ts';
import {leasePaths, leasePorts, supervisorCommand} from '../../../base/core/slurm-lease.ts';
import type {ControllerConfig} from '../../../engine/config/schema.ts';
import {shellProgram} from '../../command-operations.ts';
import {check} from '../../step.ts';

/** How long an import, export or restore of slurmctld's saved state may take. */
export const stateCopyTimeoutMs = 900_000;

export function leaseCommand(...args: readonly string[]): Argv {
  return [executablePath, supervisorCommand, ...args];
}

export function commandSucceeds(argv: Argv): Check {
  return check('command-succeeds', {argv});
}

/** The voter's etcd member is part of a majority. */
export function etcdIsHealthy({ip_address}: ControllerConfig): Check {
  const endpoint = `${ip_address}:${leasePorts.etcdClient}`;
  return commandSucceeds(shellProgram('slurm/etcd-healthy', leasePaths.settingsDirectory, endpoint));
}

/** The supervisor on the step's host, or on `on`, is active or ready to take over. */
export const supervisorIsReady: Check = check('slurm-supervisor-is', {roles: ['active', 'standby']});

export function supervisorIsActive(on: HostName): Check {
  return {...check('slurm-supervisor-is', {roles: ['active']}), on};
}
