// Checks of the Slurm lease that plans may name.

import type {SlurmLeaseFacts} from '../../base/core/facts/slurm-lease.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckContext} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, yes} from '../check-group.ts';
import {slurmLeaseCommand} from './commands.ts';
import {parseLeaseStatus} from './read-lease.ts';

async function readLease(context: CheckContext, signal: AbortSignal): Promise<SlurmLeaseFacts> {
  const {stdout} = await context.reader(context.host).read(slurmLeaseCommand, signal);
  return parseLeaseStatus(stdout, context.host);
}

export const slurmLeaseChecks = {
  /** Holds if the supervisor has one of these roles and reports no problem. */
  async 'slurm-supervisor-is'(context, args: {roles: readonly string[]}, signal) {
    const {supervisor} = await readLease(context, signal);
    if (supervisor === null) return no(t('the slurmctld supervisor publishes no status'));
    if (supervisor.problem !== null) return no(supervisor.problem.detail);
    const {role} = supervisor;
    return holds(args.roles.includes(role), t('the slurmctld supervisor is {role}', {role}));
  },

  /** Holds if the host votes in etcd and its replica of the state is complete. */
  async 'slurm-store-ready'(context, _args: unknown, signal) {
    const {store} = await readLease(context, signal);
    if (store === null) return no(t('the state store publishes no status'));
    const error = store.quorumError ?? store.replicaError;
    if (error !== null) return no(error);
    return store.votingHosts.includes(context.host)
      ? yes(t('the state store is ready'))
      : no(t('etcd on this host is not part of a majority'));
  },
} satisfies CheckGroup;
