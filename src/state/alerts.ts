// Alerts: verdicts that got worse. Each stays until somebody has said that it was seen, and what is known about it.

import {asFinding, type CellLevel, compareLevels, type Finding, type Level} from '../core/finding.ts';
import {alarmsBetween} from '../core/incident.ts';
import type {Instant} from '../core/reading.ts';
import {type ServiceId, services} from '../core/service.ts';
import type {Judgement} from '../core/verdict.ts';
import {uiText} from '../text/console.ts';
import {findingText} from '../text/findings.ts';
import {type ConsoleState, type Effect, notify, type Reduction, settled, withEffect} from './console-state.ts';
import {type AcknowledgeLayer, atStart, popLayer, pushLayer, replaceTop} from './layers.ts';

export type AlertSubject = 'cluster' | ServiceId;

/** Who has seen it, when, and what is known. */
export type Acknowledgement = {readonly by: string; readonly at: Instant; readonly comment: string};

export type Alert = {
  readonly id: string;
  readonly subject: AlertSubject;
  readonly at: Instant;
  /** When it last got as bad again, while nobody had acknowledged it. */
  readonly latestAt: Instant;
  readonly times: number;
  readonly from: CellLevel;
  readonly level: Level;
  /** What was worst about it then, without its raw output. */
  readonly finding: Finding | null;
  readonly acknowledged: Acknowledgement | null;
};

/** What is kept over the life of a console: an alert as it was raised, or that all of a subject so far are acknowledged. */
export type AlertRecord =
  | {readonly kind: 'raised'; readonly alert: Alert}
  | {readonly kind: 'acknowledged'; readonly subject: AlertSubject; readonly by: Acknowledgement};

/** Acknowledged ones go first, then the oldest. */
export const alertLimit = 200;

/** One alert an incident. Of a recording that knows none: one for each service whose verdict is worse than before; for the cluster only where no service explains it. */
export function alertsBetween(before: Judgement | null, after: Judgement): readonly Alert[] {
  if (before === null) return [];
  if (after.incidents !== undefined) {
    return alarmsBetween(before.incidents ?? [], after.incidents).map(({id, cause, worst}) => {
      const from = before.incidents?.find((old) => old.id === id && old.confirmed)?.worst ?? 'ok';
      return {...alertOf(cause.service ?? 'cluster', from, worst, after), id: `${after.at}-${id}`, finding: cause};
    });
  }
  const worse = services.flatMap((service): readonly Alert[] => {
    const [from, level] = [before.services[service].level, after.services[service].level];
    // A service that was not deployed or not asked before has not become worse: it has become known.
    return from === 'none' || level === 'none' || !isWorse(from, level) ? [] : [alertOf(service, from, level, after)];
  });
  if (worse.length > 0 || !isWorse(before.level, after.level)) return worse;
  return [alertOf('cluster', before.level, after.level, after)];
}

function isWorse(from: Level, level: Level): boolean {
  return compareLevels(from, level) > 0;
}

function alertOf(subject: AlertSubject, from: Level, level: Level, {at, findings}: Judgement): Alert {
  const about = findings.find((finding) => subject === 'cluster' || finding.service === subject);
  const {evidence: _raw, ...finding} = about ?? {evidence: undefined, ...noFinding};
  return {
    id: `${at}-${subject}`,
    subject,
    at,
    latestAt: at,
    times: 1,
    from,
    level,
    finding: about === undefined ? null : finding,
    acknowledged: null,
  };
}

const noFinding = asFinding({code: '', level: 'info', where: 'cluster', params: {}});

/** The alerts with one more. What is as bad again while nobody has acknowledged it is the same alert once more. */
export function withAlert(alerts: readonly Alert[], alert: Alert): readonly Alert[] {
  const same = alerts.find(
    (one) =>
      isOpen(one) &&
      one.subject === alert.subject &&
      one.level === alert.level &&
      one.finding?.where === alert.finding?.where,
  );
  if (same === undefined) return bounded([alert, ...alerts]);
  const again = {...same, latestAt: alert.at, times: same.times + 1, finding: alert.finding ?? same.finding};
  return alerts.map((one) => (one === same ? again : one));
}

/** Everything about that subject that was raised until then is acknowledged. */
export function withAcknowledgement(
  alerts: readonly Alert[],
  subject: AlertSubject,
  by: Acknowledgement,
): readonly Alert[] {
  return alerts.map((one) =>
    isOpen(one) && one.subject === subject && one.at <= by.at ? {...one, acknowledged: by} : one,
  );
}

/** What was kept, as it stands. Records of two consoles on one machine may be mixed. */
export function foldAlerts(records: readonly AlertRecord[]): readonly Alert[] {
  return records.reduce<readonly Alert[]>(
    (alerts, record) =>
      record.kind === 'raised'
        ? withAlert(alerts, record.alert)
        : withAcknowledgement(alerts, record.subject, record.by),
    [],
  );
}

export function isOpen(alert: Alert): boolean {
  return alert.acknowledged === null;
}

function bounded(alerts: readonly Alert[]): readonly Alert[] {
  if (alerts.length <= alertLimit) return alerts;
  const dropped = alerts.findLast((one) => !isOpen(one)) ?? alerts.at(-1);
  return alerts.filter((one) => one !== dropped);
}

// Alerts in the life of the console: raising them, ringing for them (not too often), and acknowledging them with a comment.

/** The bell has rung: for what, so that something worse may ring again within the pause. */
export type Rung = {readonly at: Instant; readonly level: Level};

/** A cluster that flaps does not ring a bell that nobody can stand; something worse than it rang for does ring again. */
export const ringPauseMs = 60_000;

export function raiseAlerts(state: ConsoleState, before: Judgement | null, after: Judgement): Reduction {
  const raised = alertsBetween(before, after);
  if (raised.length === 0) return settled(state);
  const alerts = raised.reduce(withAlert, state.alerts);
  const saves = raised.map((alert): Effect => ({type: 'keep-alert', record: {kind: 'raised', alert}}));
  const worst = [...raised].sort((a, b) => compareLevels(a.level, b.level))[0];
  if (worst === undefined || !mayRing(state.rung, worst)) return withEffect({...state, alerts}, ...saves);
  const rung: Rung = {at: worst.at, level: worst.level};
  return withEffect({...state, alerts, rung}, ...saves, {type: 'ring', text: ringText(state, worst)});
}

function mayRing(rung: Rung | null, {at, level}: Alert): boolean {
  return rung === null || at - rung.at >= ringPauseMs || compareLevels(rung.level, level) > 0;
}

/** `my-cluster mariadb critical: …`: what a desktop shows while nobody looks at the console. */
function ringText({summary, language}: ConsoleState, {subject, level, finding}: Alert): string {
  const what = finding === null ? '' : `: ${findingText(finding, language)}`;
  const about = subject === 'cluster' ? '' : ` ${subject}`;
  return `${summary.cluster}${about} ${uiText(language, `level.${level}`)}${what}`;
}

/** Enter on an alert: asks for a comment; one that was acknowledged is left as it is. */
export function openAcknowledge(state: ConsoleState, id: string): ConsoleState {
  const alert = state.alerts.find((one) => one.id === id);
  if (alert === undefined) return state;
  if (!isOpen(alert)) return notify(state, 'notice.acknowledged-already', {by: alert.acknowledged?.by ?? ''});
  const since = state.judgement?.at ?? state.now;
  return pushLayer(state, {kind: 'acknowledge', cursor: atStart, alert: id, since, text: '', fault: false});
}

/** Enter in the comment. It goes to the state directory of this machine, not to the cluster. */
export function acknowledge(state: ConsoleState, layer: AcknowledgeLayer): Reduction {
  const alert = state.alerts.find((one) => one.id === layer.alert);
  const comment = layer.text.trim();
  if (alert === undefined) return settled(popLayer(state));
  if (comment === '') return settled(replaceTop(state, {...layer, fault: true}));
  // Not the moment of Enter: an outage that began while the comment was typed is not what the comment is about.
  const by = {by: state.summary.actor, at: layer.since, comment};
  const subjects = [...new Set(sameMoment(state, alert).map(({subject}) => subject))];
  const alerts = subjects.reduce((all, subject) => withAcknowledgement(all, subject, by), state.alerts);
  const saves = subjects.map((subject): Effect => ({type: 'keep-alert', record: {kind: 'acknowledged', subject, by}}));
  return withEffect(popLayer({...state, alerts}), ...saves);
}

/** Nobody should explain one dead switch five times: what was raised by the same judgement is acknowledged together. */
export function sameMoment({alerts}: ConsoleState, alert: Alert): readonly Alert[] {
  return alerts.filter((one) => isOpen(one) && (one.id === alert.id || one.at === alert.at));
}

/** How many wait for somebody to acknowledge them. */
export function openAlerts(state: ConsoleState): number {
  return state.alerts.filter(isOpen).length;
}
