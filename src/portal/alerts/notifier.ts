// Records incidents in the outbox and decides which of its entries may be sent now. It depends on neither Redis nor the
// database nor the shared volume, because they may be what failed (docs/development/web-services.md#alerts).

import * as z from 'zod';
import {withoutField} from '../../base/core/finding.ts';
import {
  currentStage,
  type Incident,
  incidentKey,
  isAlarming,
  isPlannedIncident,
  latestOnset,
} from '../../base/core/incident.ts';
import {formatClock} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {alertOf, describeIncident, type Letterhead} from './compose.ts';
import {moveToChannels} from './destinations.ts';
import {claimSchema, Dispatcher, type DispatcherDeps} from './dispatcher.ts';
import {type Entry, entrySchema, nextMessage, Outbox, progress} from './outbox.ts';
import {turnMs, WaitingTimes} from './turns.ts';

export type NotifierDeps = DispatcherDeps & {
  readonly config: ClusterConfig;
  readonly zoneOffsetMinutes: () => number;
  readonly isSilenced: (about: string) => boolean;
  /** The ID of each channel's destination. */
  readonly destinations: readonly string[];
  /** The entries from before the last restart. */
  readonly stored: readonly Entry[];
  /** Receives all entries about once a second. */
  readonly store: (entries: readonly Entry[]) => void;
};

const replicaSchema = z.object({
  format: z.literal(1),
  entries: z.array(entrySchema).readonly(),
  claims: z.array(claimSchema).readonly(),
  destinations: z.array(z.string()).readonly().optional(),
  /** Since when the controller has reached a majority without interruption. */
  majoritySince: z.number().nullable(),
});

/** What controllers exchange along with their readings. */
export type AlertOffer = {readonly outbox: z.output<typeof replicaSchema>};

/** A controller that has just booted would otherwise alert about peers that are still booting. */
const warmUpMs = 60_000;
/** An unknown state raises an alert only if it lasts this long. */
const unseenMs = 300_000;
/** An incident that recurs within this time continues its entry, unless its resolution has been sent. */
const recurrenceMs = 60_000;
/** A flapping service must not cause a flood when its channel recovers. Further recurrences extend the last entry. */
const maxEntriesPerKey = 5;

function entriesAbout(entries: readonly Entry[], {channel, key}: Pick<Entry, 'channel' | 'key'>): readonly Entry[] {
  return entries.filter((each) => each.channel === channel && each.key === key);
}

/**
 * A slow response soon after a controller failure reopens that incident, which keeps its first cause. A new alert must
 * not repeat that cause, because the controller is not down.
 */
function withObservedCause(incident: Incident, {findings}: Judgement): Incident {
  const head = findings.find(({heads}) => heads === incident.id);
  if (incident.kind !== 'controller' || head === undefined) return incident;
  const isOtherCause = head.code !== incident.cause.code && head.code !== 'ControllerReturning';
  return isOtherCause ? {...incident, cause: withoutField(head, 'evidence')} : incident;
}

export class Notifier {
  readonly #deps: NotifierDeps;
  readonly #startedAt: Instant;
  readonly #outbox = new Outbox();
  readonly #dispatcher: Dispatcher;
  readonly #unrecorded = new WaitingTimes();
  #majority: {readonly since: Instant; readonly until: Instant} | undefined;

  constructor(deps: NotifierDeps) {
    this.#deps = deps;
    this.#startedAt = deps.now();
    this.#dispatcher = new Dispatcher(deps, this.#outbox);
    for (const entry of deps.stored) this.#outbox.merge(entry);
  }

  offer(): AlertOffer {
    const entries = this.#outbox.all();
    const outbox = {entries, claims: this.#dispatcher.claims(), majoritySince: this.#majoritySince()};
    return {outbox: {format: 1, destinations: this.#deps.destinations, ...outbox}};
  }

  hear(peer: HostName, {outbox}: {readonly outbox?: unknown}): void {
    // A peer of another version may have another format.
    const replica = replicaSchema.safeParse(outbox).data;
    const {claims = [], entries = [], destinations: theirs} = replica ?? {};
    const ours = this.#deps.destinations;
    this.#dispatcher.hear(peer, moveToChannels(claims, theirs, ours));
    for (const entry of moveToChannels(entries, theirs, ours)) this.#outbox.merge(entry);
    for (const since of [replica?.majoritySince, this.#majoritySince()])
      if (typeof since === 'number') this.#outbox.discardMinorityView(since);
  }

  isFailing(channel: number): boolean {
    return this.#dispatcher.isFailing(channel);
  }

  /** Called about once a second. `reached` lists the reachable observers in priority order. */
  follow(judgement: Judgement, reached: readonly HostName[]): void {
    const {node, config, store, failed} = this.#deps;
    const now = this.#deps.now();
    const hasMajority = reached.length * 2 > observersOf(config).length;
    this.#noteMajority(hasMajority);
    const isWarm = now - this.#startedAt >= warmUpMs;
    const incidents = (judgement.incidents ?? []).filter(
      (each) => currentStage(each) !== 'over' && !isPlannedIncident(each),
    );
    const observed = incidents.map((each) => withObservedCause(each, judgement));
    this.#noteSightings(new Set([...incidents, ...observed].map(incidentKey)), isWarm);
    // A recovering controller does not alert: it sees problems whose cause only the others know.
    const recovering = this.#outbox.open().filter(({seenAt}) => now - seenAt < turnMs);
    const healthy = reached.filter((host) => !recovering.some(({key}) => key === host));
    const senders = healthy.length === 0 ? [node] : healthy;
    const isActive = isWarm && senders.includes(node);
    this.#record(isActive ? incidents.filter(isAlarming) : [], judgement, senders.indexOf(node));
    this.#dispatcher.dispatch(isActive ? this.#sendable() : [], {senders, hasMajority}, (entry, message) =>
      alertOf(entry, message, this.#letterhead(), now),
    );
    for (const {channel, what} of this.#outbox.prune(now)) failed(channel, `the alert has expired: ${what}`);
    store(this.#outbox.all());
  }

  #noteMajority(hasMajority: boolean): void {
    const now = this.#deps.now();
    this.#majority = hasMajority ? {since: this.#majoritySince() ?? now, until: now} : undefined;
    if (hasMajority) return;
    // Local services may notice a partition a few seconds before the requests to the peers time out.
    for (const entry of this.#outbox.open())
      if (entry.author === this.#deps.node && now - entry.recordedAt < turnMs)
        this.#outbox.merge({...entry, inMinority: true});
  }

  /** A process that was suspended cannot vouch for that time. */
  #majoritySince(): Instant | null {
    const majority = this.#majority;
    return majority !== undefined && this.#deps.now() - majority.until < turnMs ? majority.since : null;
  }

  /**
   * An incident has ended when no controller has seen it for one turn. A fault on a failed controller counts as seen,
   * because a service that has restarted in the meantime can neither read nor remember it.
   */
  #noteSightings(keys: ReadonlySet<string>, isWarm: boolean): void {
    const now = this.#deps.now();
    const open = this.#outbox.open();
    for (const entry of open) {
      const same = entriesAbout(open, entry);
      const canContinue = !entry.ended || now - entry.seenAt < recurrenceMs || same.length >= maxEntriesPerKey;
      const isHiddenByOutage = !entry.ended && entry.key !== 'unseen' && keys.has(entry.where);
      if ((keys.has(entry.key) || isHiddenByOutage) && entry === same.at(-1) && canContinue)
        this.#outbox.merge({...entry, seenAt: now, ended: false});
      else if (isWarm && now - entry.seenAt > turnMs) this.#outbox.merge({...entry, ended: true});
    }
  }

  #record(incidents: readonly Incident[], judgement: Judgement, turn: number): void {
    const ongoing = this.#outbox.open().filter(({ended}) => !ended);
    const unrecorded = (this.#deps.config.alerts?.channels ?? []).flatMap((_, channel) =>
      incidents.flatMap((tracked) => {
        const entryOf = (each: Incident): Entry | undefined =>
          entriesAbout(ongoing, {channel, key: incidentKey(each)}).at(-1);
        const incident = entryOf(tracked) === undefined ? withObservedCause(tracked, judgement) : tracked;
        const entry = this.#entryFor(channel, incident, entryOf(incident));
        if (entry === undefined) return [];
        const patienceMs = entry.key === 'unseen' && entry.level === progress.warning ? unseenMs : 0;
        return [{id: `${channel} ${entry.key} ${entry.level}`, waitMs: turn * turnMs + patienceMs, entry, incident}];
      }),
    );
    for (const {entry, incident} of this.#unrecorded.due(unrecorded, this.#deps.now()))
      this.#outbox.merge({...entry, ...describeIncident(incident, judgement, this.#letterhead())});
  }

  /** The entry, still without its texts, if the incident is new or has become critical. */
  #entryFor(channel: number, incident: Incident, known: Entry | undefined): Entry | undefined {
    const {cause} = incident;
    const key = incidentKey(incident);
    const level = incident.level === 'critical' ? progress.critical : progress.warning;
    const isNews =
      known === undefined ? currentStage(incident) === 'holds' || level === progress.critical : level > known.level;
    const isAboutThisChannel =
      cause.code === 'AlertChannelFailing' && String(cause.params.channels).split(', ').includes(String(channel));
    if (!isNews || isAboutThisChannel || this.#deps.isSilenced(cause.where)) return undefined;
    if (known !== undefined) return {...known, level};
    const now = this.#deps.now();
    const recorded = {author: this.#deps.node, recordedAt: now, inMinority: this.#majority === undefined};
    const state = {seenAt: now, ended: false, level, delivered: progress.none};
    return {channel, key, where: cause.where, what: '', since: latestOnset(incident), ...recorded, ...state};
  }

  /** Incidents with one key are sent in order. A critical one therefore releases the postponed warnings before it. */
  #sendable(): readonly Entry[] {
    const {config, isSilenced} = this.#deps;
    const open = this.#outbox.open().filter(({channel}) => config.alerts?.channels[channel] !== undefined);
    return open.filter((entry) => {
      const same = entriesAbout(open, entry);
      const message = nextMessage(entry);
      if (message === undefined || entry !== same[0]) return false;
      if (message !== progress.resolved && isSilenced(entry.where)) return false;
      return !this.#isQuiet() || same.some(({level}) => level === progress.critical);
    });
  }

  #letterhead(): Letterhead {
    const {config, node, zoneOffsetMinutes} = this.#deps;
    const language = config.alerts?.language ?? 'en';
    return {cluster: config.cluster.name, sender: node, language, zoneOffsetMinutes: zoneOffsetMinutes()};
  }

  #isQuiet(): boolean {
    const [from, to] = this.#deps.config.alerts?.quiet_hours?.split('-') ?? [];
    if (from === undefined || to === undefined) return false;
    const clock = formatClock(this.#deps.now(), this.#deps.zoneOffsetMinutes());
    return from <= to ? clock >= from && clock < to : clock >= from || clock < to;
  }
}
