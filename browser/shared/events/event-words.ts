// Formats an event as a localized sentence and chooses its level.

import type {FindingLevel} from '../../../src/base/core/level.ts';
import type {Language} from '../../../src/base/core/message.ts';
import type {EventBody} from '../api/live-frames.ts';
import {textIfAny} from '../words/catalogue.ts';
import {localizedFinding} from '../words/localized-findings.ts';
import type {Translate} from '../words/use-words.tsx';

export function eventLevel(event: EventBody): FindingLevel {
  switch (event.kind) {
    case 'alert':
      return event.level ?? 'ok';
    case 'job':
      return badJob.has(event.state)
        ? 'warning'
        : event.state === 'GONE'
          ? 'unknown'
          : event.state === 'COMPLETED'
            ? 'ok'
            : 'info';
    case 'run':
      return runLevels[event.state] ?? 'unknown';
  }
}

const badJob = new Set(['FAILED', 'TIMEOUT', 'NODE_FAIL', 'OUT_OF_MEMORY', 'BOOT_FAIL', 'DEADLINE']);

const runLevels: Readonly<Record<string, FindingLevel>> = {
  running: 'info',
  done: 'ok',
  failed: 'critical',
  cancelled: 'warning',
  unknown: 'unknown',
};

export function eventText(event: EventBody, language: Language, t: Translate): string {
  switch (event.kind) {
    case 'alert': {
      // A resolved alert carries only its code, without the parameters that its message needs.
      if (event.level === null && event.what === '') return t('events.over', {what: event.code});
      const what = localizedFinding(language, {
        ...event,
        level: 'info',
        service: null,
        evidence: '',
        remedy: null,
        heads: null,
        follows: null,
        story: null,
      });
      return event.level === null ? t('events.over', {what}) : what;
    }
    case 'job': {
      const {job, name, state, was} = event;
      return was === null ? t('events.job', {job, name, state}) : t('events.job-from', {job, name, was, state});
    }
    case 'run': {
      const state = textIfAny(language, `run.state.${event.state}`) ?? event.state;
      return t('events.run', {title: event.title === '' ? event.runId : event.title, state});
    }
  }
}

/** Returns the location of an alert, or the user of a job or run. */
export function eventPlace(event: EventBody, t: Translate): string {
  if (event.kind === 'alert') return event.where === 'cluster' ? t('finding.cluster') : event.where;
  return event.kind === 'job' ? event.user : event.operator;
}
