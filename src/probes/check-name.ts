// The names and arguments of all checks, so that the compiler verifies each check in a plan.

import type {Check} from '../base/core/check.ts';
import type {glusterChecks} from './glusterfs/checks.ts';
import type {hostChecks} from './host/checks.ts';
import type {keepalivedChecks} from './keepalived/checks.ts';
import type {galeraChecks} from './mariadb/checks.ts';
import type {redisChecks} from './redis/checks.ts';
import type {slurmChecks} from './slurm/checks.ts';
import type {verifyChecks} from './verify-checks.ts';
import type {webChecks} from './web/checks.ts';

type Checks = typeof glusterChecks &
  typeof galeraChecks &
  typeof redisChecks &
  typeof slurmChecks &
  typeof keepalivedChecks &
  typeof webChecks &
  typeof hostChecks &
  typeof verifyChecks;

export type CheckName = keyof Checks;

type Declared<Name extends CheckName> = Parameters<Checks[Name]>[1];

/** What follows the name in a call: the arguments, which may be omitted if the check requires none. */
export type CheckArgs<Name extends CheckName> = Name extends unknown
  ? Declared<Name> extends Check['args']
    ? Record<never, never> extends Declared<Name>
      ? [args?: Declared<Name>]
      : [args: Declared<Name>]
    : []
  : never;
