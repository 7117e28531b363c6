// The planner of `power on` and `power off` (docs/operate/power.md).

import {planningProbes} from '../../base/core/snapshot.ts';
import type {ActionContext, InputOf, Planner} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {type PowerInput, withSelectedHosts} from './input.ts';
import {jobQueries} from './jobs.ts';
import {planPowerOff} from './power-off.ts';
import {planPowerOn} from './power-on.ts';

function parsed(context: Omit<ActionContext<InputOf<'power'>>, 'overrides'>): ActionContext<PowerInput> {
  return {overrides: [], ...context, input: withSelectedHosts(context.input, context.config)};
}

export const powerPlanner: Planner<InputOf<'power'>> = {
  needs: planningProbes,
  needsStalledDatabases: ({state, all}) => state === 'off' && all,
  // The controllers are always read, because the cluster lock does not count those that are powered off.
  needsPowerOf: (context) => [
    ...new Set([...parsed(context).input.hosts, ...hostnames(context.config.nodes.controllers)]),
  ],
  needsJobCount: (context) => jobQueries(parsed(context)),
  plan(given) {
    const context = parsed(given);
    return context.input.state === 'on' ? planPowerOn(context) : planPowerOff(context);
  },
};
