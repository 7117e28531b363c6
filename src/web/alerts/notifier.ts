// Sends one alert when an incident starts and one when it is resolved, from whichever controller is still up. It
// depends on neither Redis nor the shared volume, because they may be what failed.
//
// Controllers share the list of sent alerts along with their readings. The first controller sends immediately. Each
// further one waits one more turn, and then sends whatever has still not been sent.

import {statSync} from 'node:fs';
import {join} from 'node:path';
import {secretsDirectory} from '../../actions/web/paths.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError} from '../../core/error.ts';
import {remedyCommand} from '../../core/finding.ts';
import {currentStage, type Incident, isAlarming, isPlannedIncident} from '../../core/incident.ts';
import {formatClock, formatDuration} from '../../core/quantity.ts';
import type {Instant} from '../../core/reading.ts';
import type {HostName} from '../../core/service.ts';
import type {Judgement} from '../../core/verdict.ts';
import {silencesDirectory} from '../../core/web/services.ts';
import {incidentJson} from '../../incidents/report.ts';
import {consequencesOf, incidentSummary, type ReportLocale} from '../../incidents/summary.ts';
import {uiText} from '../../text/console.ts';
import {findingText} from '../../text/findings.ts';
import {alertText} from '../../text/incidents.ts';
import type {WebContext} from '../app/web-app.ts';
import {errorFields} from '../app/web-log.ts';
import {localController, publicConfig} from '../helpers/this-controller.ts';
import {ifGiven, readCredentialsFrom} from '../settings.ts';
import {type Alert, sendAlert} from './channels.ts';

/** The record of a sent alert. `at` is when a controller last saw the incident, or sent its resolution. */
export type Notice = {
  readonly channel: number;
  readonly key: string;
  readonly what: string;
  readonly since: Instant;
  readonly at: Instant;
  readonly state: 'told' | 'told-critical' | 'over';
};

export type NotifierDeps = {
  readonly config: ClusterConfig;
  readonly node: HostName;
  readonly now: () => Instant;
  readonly zoneOffsetMinutes: () => number;
  readonly isSilenced: (about: string) => boolean;
  readonly send: (channel: number, alert: Alert) => Promise<void>;
  readonly failed: (channel: number, thrown: unknown) => void;
};

/** Longer than the timeout of a channel. */
const turnMs = 10_000;
/** A controller that has just booted would otherwise alert about peers that are still booting. */
const warmUpMs = 60_000;
/** An unknown state raises an alert only if it lasts this long. */
const unseenMs = 300_000;
const retryMs = 30_000;
const retainedMs = 24 * 3_600_000;

/** Identifies an incident in the same way on all controllers, which its ID does not. */
function keyOf({kind, cause}: Incident): string {
  // Until the peers have been queried again, the incident only says that the management path is down.
  if (cause.code === 'ManagementPathLost') return 'unseen';
  if (kind === 'controller') return cause.where;
  // An overloaded host makes many probes fail at the same time, so they share one key.
  if (kind === 'path' || cause.level === 'unknown') return 'unseen';
  return `${kind === 'service' ? cause.service : cause.code}@${cause.where}`;
}

export class Notifier {
  readonly #deps: NotifierDeps;
  readonly #startedAt: Instant;
  readonly #notices = new Map<string, Notice>();
  /** The time since which each unsent alert has been due. */
  #owed = new Map<string, Instant>();
  readonly #notBefore = new Map<number, Instant>();

  constructor(deps: NotifierDeps) {
    this.#deps = deps;
    this.#startedAt = deps.now();
  }

  notices(): readonly Notice[] {
    return [...this.#notices.values()];
  }

  hear(notices: readonly Notice[]): void {
    for (const notice of notices) {
      const id = `${notice.channel} ${notice.key}`;
      const own = this.#notices.get(id) ?? notice;
      const newer = own.at > notice.at ? own : notice;
      const isCritical =
        newer.state === 'told' &&
        own.since === notice.since &&
        [own, notice].some(({state}) => state === 'told-critical');
      if (this.#deps.now() - newer.at > retainedMs) this.#notices.delete(id);
      else this.#notices.set(id, isCritical ? {...newer, state: 'told-critical'} : newer);
    }
  }

  /** Called about once a second. `reached` lists the reachable observers in priority order. */
  follow(judgement: Judgement, reached: readonly HostName[]): void {
    const {now, node, config} = this.#deps;
    const open = (judgement.incidents ?? []).filter(
      (each) => currentStage(each) !== 'over' && !isPlannedIncident(each),
    );
    const current = this.notices().filter(({state}) => state !== 'over');
    this.hear(
      current.filter(({key}) => open.some((each) => keyOf(each) === key)).map((notice) => ({...notice, at: now()})),
    );
    // A recovering controller does not send: it sees problems whose cause only the others know.
    const speakers = reached.filter((host) => !current.some(({key, at}) => key === host && now() - at < turnMs));
    const turn = speakers.length === 0 ? 0 : speakers.indexOf(node);
    const channels = turn < 0 || now() - this.#startedAt < warmUpMs ? [] : (config.alerts?.channels ?? []);
    const owed = new Map<string, Instant>();
    for (const [notice, alert] of channels.flatMap((_, channel) => [
      ...this.#beginnings(channel, open, judgement),
      ...this.#ends(channel),
    ])) {
      const id = `${notice.channel} ${notice.key} ${notice.state}`;
      const since = this.#owed.get(id) ?? now();
      owed.set(id, since);
      const patience = notice.key === 'unseen' && notice.state === 'told' ? unseenMs : 0;
      if (now() - since >= turn * turnMs + patience) this.#send(notice, alert);
    }
    this.#owed = owed;
  }

  #beginnings(channel: number, open: readonly Incident[], judgement: Judgement): readonly (readonly [Notice, Alert])[] {
    const voice = this.#voice();
    return open.filter(isAlarming).flatMap((incident) => {
      const {cause, level} = incident;
      const key = keyOf(incident);
      const known = this.#notices.get(`${channel} ${key}`);
      const before = known?.state === 'over' ? undefined : known;
      const state = level === 'critical' ? 'told-critical' : 'told';
      const isNews =
        before === undefined
          ? currentStage(incident) === 'holds' || level === 'critical'
          : before.state === 'told' && level === 'critical';
      if (!isNews || this.#deps.isSilenced(cause.where) || (level !== 'critical' && this.#isQuiet())) return [];
      const what = findingText(cause, voice.language);
      const head = judgement.findings.find(({heads}) => heads === incident.id) ?? cause;
      // A slow response soon after a controller failure reopens that incident, although no controller is down.
      if (before === undefined && head.code === 'ManagementPathLost' && key !== 'unseen') return [];
      const remedy =
        consequencesOf(incident.id, judgement).find((each) => each.level === 'critical')?.remedy ??
        cause.remedy ??
        'status';
      const text = `${incidentSummary(head, judgement, voice)}\n${alertText(voice.language, 'remedy', {command: remedyCommand(remedy)})}`;
      const notice: Notice = {channel, key, what, state, since: before?.since ?? incident.since, at: 0};
      return [
        [
          notice,
          {...this.#alert(notice, uiText(voice.language, `level.${level}`), text), incident: incidentJson(incident)},
        ] as const,
      ];
    });
  }

  /** An incident is resolved when no controller has seen it for one turn. */
  #ends(channel: number): readonly (readonly [Notice, Alert])[] {
    const {language} = this.#voice();
    return this.notices()
      .filter(
        (each) =>
          each.channel === channel &&
          each.state !== 'over' &&
          this.#deps.now() - each.at > turnMs &&
          !(each.state === 'told' && this.#isQuiet()),
      )
      .map((each) => {
        const notice: Notice = {...each, state: 'over'};
        return [
          notice,
          this.#alert(
            notice,
            alertText(language, 'over'),
            alertText(language, 'ended', {what: each.what, time: formatDuration(each.at - each.since)}),
          ),
        ];
      });
  }

  #alert({key, what, state}: Notice, word: string, text: string): Alert {
    const {
      config: {cluster},
      node,
    } = this.#deps;
    return {
      cluster: cluster.name,
      sender: node,
      key,
      state: state === 'over' ? 'resolved' : 'firing',
      subject: `[${cluster.name}] ${word}: ${what}`.slice(0, 160),
      text: `${text}\n\n${alertText(this.#voice().language, 'from', {host: node})}`,
    };
  }

  #send(notice: Notice, alert: Alert): void {
    const {now, send, failed} = this.#deps;
    if (now() < (this.#notBefore.get(notice.channel) ?? 0)) return;
    this.#notBefore.set(notice.channel, now() + retryMs);
    send(notice.channel, alert).then(
      () => {
        this.hear([{...notice, at: now()}]);
        this.#notBefore.delete(notice.channel);
      },
      (thrown: unknown) => failed(notice.channel, thrown),
    );
  }

  #voice(): ReportLocale {
    return {language: this.#deps.config.alerts?.language ?? 'en', zoneOffsetMinutes: this.#deps.zoneOffsetMinutes()};
  }

  #isQuiet(): boolean {
    const [from, to] = this.#deps.config.alerts?.quiet_hours?.split('-') ?? [];
    if (from === undefined || to === undefined) return false;
    const clock = formatClock(this.#deps.now(), this.#deps.zoneOffsetMinutes());
    return from <= to ? clock >= from && clock < to : clock >= from || clock < to;
  }
}

function sender(config: ClusterConfig, credential: WebContext['credential']): NotifierDeps['send'] {
  return async (index, alert) => {
    const channel = config.alerts?.channels[index];
    if (channel !== undefined) await sendAlert(channel, await ifGiven(credential(`alert_${index}`)), alert);
  };
}

export function openNotifier(config: ClusterConfig, {settings, now, log, credential}: WebContext): Notifier {
  return new Notifier({
    config,
    node: settings.node,
    now,
    send: sender(config, credential),
    zoneOffsetMinutes: () => -new Date().getTimezoneOffset(),
    isSilenced: (about) =>
      ['all', about].some(
        (name) => (statSync(join(silencesDirectory, name), {throwIfNoEntry: false})?.mtimeMs ?? 0) > now(),
      ),
    failed: (channel, thrown) => log('error', 'alert-not-sent', {channel, ...errorFields(thrown)}),
  });
}

/** Runs as root. Reports one line per channel, and resolves to 1 if any channel failed. */
export async function sendTestAlerts(report: (line: string) => void): Promise<number> {
  const config = await publicConfig();
  const {hostname: host} = localController(config);
  const {channels = [], language = 'en'} = config.alerts ?? {};
  if (channels.length === 0)
    throw new HpchaError({
      code: 'config',
      where: host,
      what: 'no alert channel is deployed on this controller',
      hint: 'hpcha-tui start --phase 6',
    });
  const text = alertText(language, 'test', {host});
  const alert: Alert = {
    cluster: config.cluster.name,
    sender: host,
    state: 'test',
    key: 'test',
    subject: `[${config.cluster.name}] ${text}`,
    text,
  };
  const results = await Promise.allSettled(
    channels.map((_, index) => sender(config, readCredentialsFrom(secretsDirectory))(index, alert)),
  );
  for (const [index, result] of results.entries())
    report(
      `alerts.channels[${index}] ${channels[index]?.type}: ${result.status === 'fulfilled' ? 'ok' : String(result.reason)}\n`,
    );
  return results.every(({status}) => status === 'fulfilled') ? 0 : 1;
}
