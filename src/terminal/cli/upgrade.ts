// `upgrade`: runs the action, and tells its planner on which host of the cluster the command runs.

import {allHosts} from '../../engine/config/hosts.ts';
import {isLocalAddress} from '../../engine/transport/local-link.ts';
import type {CliIo} from './io.ts';
import type {CommandOptions} from './options.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {withSession} from './run/session.ts';
import {printPendingPackages} from './upgrade-preview.ts';

export function runUpgrade(io: CliIo, options: CommandOptions): Promise<number> {
  const {to} = options;
  const flags = runFlags(options);
  // The packages of the next release are not known before the run has fetched its lists.
  const listsPackages = flags.dryRun && !options.json && typeof to !== 'string';
  return withSession(io, options, (session) => {
    const ownHost = allHosts(session.loaded.config).find(({ip_address}) => isLocalAddress(ip_address))?.hostname;
    const input = {
      emptyQueue: options['emptyQueue'] === true,
      ...(typeof to === 'string' && {to}),
      ...(options['ifNeeded'] === true && {ifNeeded: true}),
      ...(options['reboot'] === true && {reboot: true, ...(ownHost !== undefined && {ownHost})}),
    };
    const request = {action: 'upgrade', input, overrides: flags.overrides};
    const invocation = {request, options, flags, rolling: false, ...(listsPackages && {planned: printPendingPackages})};
    return planInSession(session, invocation, runPlan);
  });
}
