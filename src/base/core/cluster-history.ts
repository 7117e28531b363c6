// Cluster history, format 1: what one controller observed in one month (docs/development/formats.md#cluster-history).

import * as z from 'zod';
import type {Incident} from './incident.ts';
import {storedIncident} from './stored-incident.ts';

/** The StateDirectory of hpcha-web@realtime. */
export const realtimeStateDirectory = '/var/lib/hpcha-web/realtime';

export const historyFilePattern = /^history-\d{4}-\d\d\.json$/;

/** Months are counted in UTC. */
export function historyFileName(at: number): string {
  return `history-${new Date(at).toISOString().slice(0, 7)}.json`;
}

const periodSchema = z.object({
  from: z.number(),
  until: z.number(),
  /** `down` means that at least one of the users' activities failed. */
  users: z.enum(['up', 'down', 'unknown']),
  /** A controller without a majority may itself be the one that is cut off. */
  hasMajority: z.boolean(),
});

const verificationSchema = z.object({host: z.string(), kind: z.string(), at: z.number(), passed: z.boolean()});

export const historyMonthSchema = z.object({
  format: z.literal(1),
  periods: z.array(periodSchema).readonly(),
  incidents: z.array(storedIncident.extend({seenUntil: z.number().optional()})).readonly(),
  verifications: z.array(verificationSchema).readonly(),
});

export type ObservedPeriod = z.output<typeof periodSchema>;
export type BackupVerification = z.output<typeof verificationSchema>;

/** An observer that is restarted never records the end of an open incident. `seenUntil` is when it last saw it. */
export type RecordedIncident = Incident & {readonly seenUntil?: number | undefined};

export type History = {
  readonly periods: readonly ObservedPeriod[];
  readonly incidents: readonly RecordedIncident[];
  readonly verifications: readonly BackupVerification[];
};

export const emptyHistory: History = {periods: [], incidents: [], verifications: []};
