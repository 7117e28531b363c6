// The names of all checks, so that the compiler rejects a plan that names an unknown one.

import type {glusterChecks} from './glusterfs/checks.ts';
import type {hostChecks} from './host/checks.ts';
import type {keepalivedChecks} from './keepalived/checks.ts';
import type {galeraChecks} from './mariadb/checks.ts';
import type {redisChecks} from './redis/checks.ts';
import type {slurmChecks} from './slurm/checks.ts';
import type {verifyChecks} from './verify-checks.ts';
import type {webChecks} from './web/checks.ts';

export type CheckName =
  | keyof typeof glusterChecks
  | keyof typeof galeraChecks
  | keyof typeof redisChecks
  | keyof typeof slurmChecks
  | keyof typeof keepalivedChecks
  | keyof typeof webChecks
  | keyof typeof hostChecks
  | keyof typeof verifyChecks;
