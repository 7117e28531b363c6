// Interprets the remedy of a finding for the command line, the alerts, the console and the portal. A remedy is an
// hpcha-tui command without the program's name, or a systemctl command for the finding's host.

import type {ActionRequest} from './action-form.ts';
import {services, serviceTable} from './service.ts';

/** The remedy that replaces `start` while a controller is down. */
export const degradedStart = 'start --degraded';

export function isSystemCommand(remedy: string): boolean {
  return remedy.startsWith('systemctl ');
}

/** What the operator types in a shell. */
export function remedyCommand(remedy: string): string {
  return isSystemCommand(remedy) ? remedy : `hpcha-tui ${remedy}`;
}

/**
 * The action whose form does the same as the remedy, with the input that is already known. Other arguments can change
 * what a command does: `backup verify` is not `backup`.
 */
export function remedyAction(
  remedy: string,
  service?: string | null,
): Pick<ActionRequest, 'action' | 'input'> | undefined {
  if (remedy === 'start' || remedy === 'setup') {
    const id = services.find((each) => each === service);
    const phase = id && serviceTable[id].phase;
    return {action: 'phases', input: phase === undefined ? {} : {from: phase, to: phase}};
  }
  const [action = '', mode, name = ''] = remedy.split(' ');
  // The overrides of bootstrap-galera are left out, so that the operator confirms each of them.
  if (mode === undefined || action === 'bootstrap-galera') return {action, input: {}};
  if (action === 'maintenance') return {action, input: {mode, host: name}};
  return action === 'drill' ? {action, input: {drill: name}} : undefined;
}
