// The planner of `power on` and `power off` (docs/operate/power.md).

import type {ActionInput} from '../../base/core/action-form.ts';
import {planningProbes} from '../../base/core/snapshot.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import type {Planner} from '../registry.ts';
import {type PowerInput, readPowerInput} from './input.ts';
import {jobQueries} from './jobs.ts';
import {planPowerOff} from './power-off.ts';
import {planPowerOn} from './power-on.ts';

function parsed(context: Omit<ActionContext<ActionInput>, 'overrides'>): ActionContext<PowerInput> {
  return {overrides: [], ...context, input: readPowerInput(context.input, context.config)};
}

export const powerPlanner: Planner = {
  needs: planningProbes,
  needsStalledDatabases: ({state, all}) => state !== 'on' && all === true,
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
