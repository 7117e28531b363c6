// One round of saving: commits what slurmctld has written, and then releases the messages that waited for it.

import type {HookChannel} from '../hook/hook-channel.ts';
import type {System} from '../system/system.ts';
import type {StateSaver} from './state-saver.ts';

/** slurmctld also writes files on its own, which are found by polling. */
const pollMs = 200;

export async function saveAndRelease(system: System, hook: HookChannel, saver: StateSaver): Promise<void> {
  const ticket = await hook.awaitSavedTicket(pollMs);
  const isCommitted = await saver.save({thorough: ticket !== null}).catch(async (thrown: unknown) => {
    await system.sleep(pollMs);
    throw thrown;
  });
  if (ticket === null || !isCommitted) return;
  // If no message waits, the next save need not follow immediately.
  if (!saver.holdsMessages) await system.sleep(pollMs);
  hook.release(ticket);
}
