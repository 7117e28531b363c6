// The output of `status --format nagios`: one line with performance data, as monitoring plugins print it.

import {toHpchaError} from '../../base/core/error.ts';
import type {Level} from '../../base/core/level.ts';
import {type Language, translate} from '../../base/core/message.ts';
import {services} from '../../base/core/service.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import {t} from '../../base/text/phrases.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {headlines} from '../../engine/incidents/summary.ts';

/** NRPE 2 cuts a plugin's output after 1,023 bytes, and the performance data must fit too. Hangul takes three each. */
const maxSummaryLength = 240;

export function nagiosLine(judgement: Judgement, language: Language): string {
  const problems = headlines(judgement).filter(({level}) => level !== 'info');
  const summary =
    problems.map((finding) => `${finding.code}: ${findingText(finding, language)}`).join('; ') ||
    translate(t('no problems found'), language);
  const reachable = Object.values(judgement.controllers).filter(({reach}) => reach === 'seen');
  const performance = [
    `problems=${problems.length};;;0`,
    `controllers=${reachable.length};;;0;${Object.keys(judgement.controllers).length}`,
    ...services.flatMap((id) => {
      const {tolerance} = judgement.services[id];
      return tolerance === null ? [] : [`tolerance_${id}=${tolerance}`];
    }),
  ];
  return `${statusPart(judgement.level, `${judgement.cluster}: ${summary}`)} | ${performance.join(' ')}\n`;
}

/** An error says nothing about the cluster, so its state is UNKNOWN. */
export function nagiosErrorLine(thrown: unknown, language: Language): string {
  return `${statusPart('unknown', translate(toHpchaError(thrown, 'hpcha-tui').text, language))}\n`;
}

/** A `|` would begin the performance data. */
function statusPart(level: Level, text: string): string {
  const line = text.replaceAll(/[\s\p{Cc}]+/gu, ' ').replaceAll('|', '/');
  const summary = line.length > maxSummaryLength ? `${line.slice(0, maxSummaryLength)}...` : line;
  return `HPCHA ${level.toUpperCase()} - ${summary}`;
}
