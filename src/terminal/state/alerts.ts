// Console alerts. An alert is raised when the health of the cluster or of a service gets worse, and stays open until an
// operator acknowledges it with a comment. This file also decides when the terminal bell rings.

import {withoutField} from '../../base/core/finding.ts';
import {alarmsBetween} from '../../base/core/incident.ts';
import {compareLevels, type Level} from '../../base/core/level.ts';
import {services} from '../../base/core/service.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {uiText} from '../../base/text/console.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import type {Acknowledgement, Alert, AlertRecord, AlertSubject, LastBell} from './alert.ts';
import {type ConsoleState, notify, popLayer, pushLayer, replaceTop} from './console-state.ts';
import {type AcknowledgeLayer, atStart} from './layers.ts';
import {type Effect, type Reduction, withEffect, withoutEffects} from './reduction.ts';

/** Above this limit, the oldest acknowledged alert is dropped, or the oldest alert if none is acknowledged. */
export const alertLimit = 200;

/**
 * Raises one alert per incident. Older recordings have no incidents: for them, each service whose level got worse
 * raises an alert, and the cluster raises one only if no service explains the change.
 */
export function alertsBetween(before: Judgement | null, after: Judgement): readonly Alert[] {
  if (before === null) return [];
  if (after.incidents !== undefined) {
    return alarmsBetween(before.incidents ?? [], after.incidents).map(({id, cause, worst}) => {
      const from = before.incidents?.find((old) => old.id === id && old.confirmed)?.worst ?? 'ok';
      return {...createAlert(cause.service ?? 'cluster', from, worst, after), id: `${after.at}-${id}`, finding: cause};
    });
  }
  const worse = services.flatMap((service): readonly Alert[] => {
    const [from, level] = [before.services[service].level, after.services[service].level];
    // A service that was not deployed or not probed before has no earlier level to compare with.
    return from === 'none' || level === 'none' || !isWorse(from, level)
      ? []
      : [createAlert(service, from, level, after)];
  });
  if (worse.length > 0 || !isWorse(before.level, after.level)) return worse;
  return [createAlert('cluster', before.level, after.level, after)];
}

function isWorse(from: Level, level: Level): boolean {
  return compareLevels(from, level) > 0;
}

function createAlert(subject: AlertSubject, from: Level, level: Level, {at, findings}: Judgement): Alert {
  const about = findings.find((finding) => subject === 'cluster' || finding.service === subject);
  return {
    id: `${at}-${subject}`,
    subject,
    at,
    latestAt: at,
    times: 1,
    from,
    level,
    finding: about === undefined ? null : withoutField(about, 'evidence'),
    acknowledged: null,
  };
}

/** Adds an alert. A recurrence of an unacknowledged alert increments its counter instead. */
export function withAlert(alerts: readonly Alert[], alert: Alert): readonly Alert[] {
  const same = alerts.find(
    (one) =>
      isUnacknowledged(one) &&
      one.subject === alert.subject &&
      one.level === alert.level &&
      one.finding?.where === alert.finding?.where,
  );
  if (same === undefined) return limitAlerts([alert, ...alerts]);
  const again = {...same, latestAt: alert.at, times: same.times + 1, finding: alert.finding ?? same.finding};
  return alerts.map((one) => (one === same ? again : one));
}

/** Acknowledges every alert about the subject that was raised up to the time of the acknowledgement. */
export function withAcknowledgement(
  alerts: readonly Alert[],
  subject: AlertSubject,
  by: Acknowledgement,
): readonly Alert[] {
  return alerts.map((one) =>
    isUnacknowledged(one) && one.subject === subject && one.at <= by.at ? {...one, acknowledged: by} : one,
  );
}

/** Rebuilds the alerts from the stored records, which may interleave the records of two consoles on one host. */
export function foldAlerts(records: readonly AlertRecord[]): readonly Alert[] {
  return records.reduce<readonly Alert[]>(
    (alerts, record) =>
      record.kind === 'raised'
        ? withAlert(alerts, record.alert)
        : withAcknowledgement(alerts, record.subject, record.by),
    [],
  );
}

export function isUnacknowledged(alert: Alert): boolean {
  return alert.acknowledged === null;
}

function limitAlerts(alerts: readonly Alert[]): readonly Alert[] {
  if (alerts.length <= alertLimit) return alerts;
  const dropped = alerts.findLast((one) => !isUnacknowledged(one)) ?? alerts.at(-1);
  return alerts.filter((one) => one !== dropped);
}

/** The minimum interval between two bells, so that a flapping cluster does not ring constantly. */
export const bellPauseMs = 60_000;

export function raiseAlerts(state: ConsoleState, before: Judgement | null, after: Judgement): Reduction {
  const raised = alertsBetween(before, after);
  if (raised.length === 0) return withoutEffects(state);
  const alerts = raised.reduce(withAlert, state.alerts);
  const saves = raised.map((alert): Effect => ({type: 'keep-alert', record: {kind: 'raised', alert}}));
  const worst = [...raised].sort((a, b) => compareLevels(a.level, b.level))[0];
  if (worst === undefined || !mayRing(state.rung, worst)) return withEffect({...state, alerts}, ...saves);
  const rung: LastBell = {at: worst.at, level: worst.level};
  return withEffect({...state, alerts, rung}, ...saves, {type: 'ring', text: notificationText(state, worst)});
}

function mayRing(rung: LastBell | null, {at, level}: Alert): boolean {
  return rung === null || at - rung.at >= bellPauseMs || compareLevels(rung.level, level) > 0;
}

/** The text of the desktop notification: `my-cluster mariadb critical: …`. */
function notificationText({summary, language}: ConsoleState, {subject, level, finding}: Alert): string {
  const what = finding === null ? '' : `: ${findingText(finding, language)}`;
  const about = subject === 'cluster' ? '' : ` ${subject}`;
  return `${summary.cluster}${about} ${uiText(language, `level.${level}`)}${what}`;
}

/** Handles Enter on an alert by prompting for a comment, unless the alert is already acknowledged. */
export function openAcknowledge(state: ConsoleState, id: string): ConsoleState {
  const alert = state.alerts.find((one) => one.id === id);
  if (alert === undefined) return state;
  if (!isUnacknowledged(alert)) return notify(state, 'notice.acknowledged-already', {by: alert.acknowledged?.by ?? ''});
  const since = state.judgement?.at ?? state.now;
  return pushLayer(state, {kind: 'acknowledge', cursor: atStart, alert: id, since, text: '', fault: false});
}

/** Handles Enter in the comment field. The acknowledgement is stored on this host, not in the cluster. */
export function acknowledge(state: ConsoleState, layer: AcknowledgeLayer): Reduction {
  const alert = state.alerts.find((one) => one.id === layer.alert);
  const comment = layer.text.trim();
  if (alert === undefined) return withoutEffects(popLayer(state));
  if (comment === '') return withoutEffects(replaceTop(state, {...layer, fault: true}));
  // Use the time when the dialog opened. An outage that began while the operator was typing must stay unacknowledged.
  const by = {by: state.summary.actor, at: layer.since, comment};
  const subjects = [...new Set(alertsRaisedTogether(state, alert).map(({subject}) => subject))];
  const alerts = subjects.reduce((all, subject) => withAcknowledgement(all, subject, by), state.alerts);
  const saves = subjects.map((subject): Effect => ({type: 'keep-alert', record: {kind: 'acknowledged', subject, by}}));
  return withEffect(popLayer({...state, alerts}), ...saves);
}

/** Alerts raised by the same judgement are acknowledged together, so that one failed switch needs only one comment. */
export function alertsRaisedTogether({alerts}: ConsoleState, alert: Alert): readonly Alert[] {
  return alerts.filter((one) => isUnacknowledged(one) && (one.id === alert.id || one.at === alert.at));
}

/** The number of unacknowledged alerts. */
export function countOpenAlerts(state: ConsoleState): number {
  return state.alerts.filter(isUnacknowledged).length;
}
