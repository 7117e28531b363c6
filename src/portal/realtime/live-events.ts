// The events that web clients receive about jobs, runs and alerts, and who may receive each.

import type {FindingLevel} from '../../base/core/level.ts';
import type {Params, Text} from '../../base/core/message.ts';

/** A job has changed its state. `was` is null for a new job. */
export type JobEvent = {
  readonly kind: 'job';
  readonly job: string;
  readonly user: string;
  readonly name: string;
  /** Slurm's state name. GONE means that the job left the queue between two polls with an unknown result. */
  readonly state: string;
  readonly was: string | null;
  readonly at: number;
};

/** A finding was raised, changed its level or was resolved. */
export type AlertEvent = {
  readonly kind: 'alert';
  readonly code: string;
  readonly where: string;
  /** Null means resolved. */
  readonly level: FindingLevel | null;
  readonly was: FindingLevel | null;
  readonly what: string;
  readonly params: Params;
  readonly at: number;
};

/** An operation has acquired the lock or has been written to the audit log. */
export type RunLiveEvent = {
  readonly kind: 'run';
  readonly runId: string;
  readonly action: string;
  readonly title: Text;
  readonly operator: string;
  /** `running`, or the result: `done`, `failed`, `unknown` or `cancelled`. */
  readonly state: string;
  readonly at: number;
};

export type LiveEvent = JobEvent | AlertEvent | RunLiveEvent;
export type EventKind = LiveEvent['kind'];

/** The topics that a client can subscribe to. */
export const eventTopics = {jobs: 'job', runs: 'run', alerts: 'alert'} as const satisfies Readonly<
  Record<string, EventKind>
>;

/** The key under which the last published state of an event's subject is stored. */
export function subjectOf(event: LiveEvent): string {
  switch (event.kind) {
    case 'job':
      return `job ${event.job}`;
    case 'alert':
      return `alert ${event.code}@${event.where}`;
    case 'run':
      return `run ${event.runId}`;
  }
}

/** All users receive alerts. The `user` role receives only its own job events and no run events. */
export function mayReceive(event: LiveEvent, who: {readonly role: string; readonly unix: string | null}): boolean {
  if (who.role === 'operator' || who.role === 'admin' || event.kind === 'alert') return true;
  return event.kind === 'job' && who.unix !== null && event.user === who.unix;
}
