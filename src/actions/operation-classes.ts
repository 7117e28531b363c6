// Classes of operations that block each other after a failure or during a cooldown
// (docs/development/services.md#cooldowns).

import type {ActionInput} from '../base/core/action-form.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

export type OperationClass = {
  /** A failed run of one of these actions blocks the class, and a later successful one unblocks it. */
  readonly members: readonly string[];
  /** The actions that are refused while the class is blocked. Actions that roll back are never among them. */
  readonly closes: (action: string, input: ActionInput) => boolean;
  /** For how many seconds an action is refused after the same action made a change. */
  readonly cooldown: (config: ClusterConfig) => number;
};

const noCooldown = (): number => 0;
const isOneOf =
  (...actions: readonly string[]) =>
  (action: string): boolean =>
    actions.includes(action);

/**
 * Some actions are never blocked. `setup`, `start` and `stop` are idempotent, and are run again to finish a failed run.
 * `undo` and `repair-vip` roll back. The actions on Slurm nodes and jobs have no class either.
 *
 * Two cooldowns are enforced elsewhere: `failover-vip` reads the time of the last move from the VIP owner's log, and a
 * drill's preflight queries the controllers for the last drill.
 */
export const operationClasses: readonly OperationClass[] = [
  {
    members: ['failover-vip', 'align-primary', 'repair-vip'],
    closes: isOneOf('failover-vip', 'align-primary'),
    cooldown: noCooldown,
  },
  {
    members: ['switch-redis'],
    closes: isOneOf('switch-redis'),
    // The sentinels refuse another failover of the same master for this long (Redis, sentinel.c).
    cooldown: ({redis}) => (2 * redis.sentinel.failover_timeout) / 1000,
  },
  {
    members: ['takeover-slurm', 'align-primary'],
    closes: isOneOf('takeover-slurm', 'align-primary'),
    cooldown: ({slurm}) => 2 * slurm.controller_timeout,
  },
  {
    members: ['bootstrap-galera', 'resolve-split-brain'],
    closes: isOneOf('bootstrap-galera', 'resolve-split-brain'),
    // One recovery takes several runs, and a cooldown would only prolong the outage.
    cooldown: noCooldown,
  },
  {members: ['resolve-split-brain'], closes: isOneOf('resolve-split-brain'), cooldown: () => 600},
  {members: ['restart-galera'], closes: isOneOf('restart-galera'), cooldown: () => 60},
  {
    members: ['replace-brick', 'settle-gluster-entry'],
    closes: isOneOf('replace-brick', 'settle-gluster-entry'),
    cooldown: noCooldown,
  },
  {
    members: ['maintenance'],
    closes: (action, {mode}) => action === 'maintenance' && mode === 'on',
    cooldown: noCooldown,
  },
  {members: ['drill'], closes: isOneOf('drill'), cooldown: noCooldown},
];

/** A lab has short cooldowns. Its faults are deliberate, so a failed drill does not block the next one. */
export const labCooldownSeconds = 3;
export const neverBlockedInLab: readonly string[] = ['drill'];
