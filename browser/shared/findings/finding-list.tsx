// Lists findings, worst first. Each expands to show its rule, evidence, remedy and consequences.

import type {ReactNode} from 'react';
import {compareLevels, worstLevel} from '../../../src/base/core/level.ts';
import {incidentText} from '../../../src/base/text/incidents.ts';
import {adviceText} from '../../../src/engine/findings/advice.ts';
import type {FindingStatus} from '../api/status.ts';
import {LevelMark} from '../kit/level-mark.tsx';
import {EmptyState} from '../kit/panel.tsx';
import {RawText} from '../kit/raw-text.tsx';
import {localizedFinding, localizedRule} from '../words/localized-findings.ts';
import {useTranslate, useWords} from '../words/use-words.tsx';
import style from './finding-list.module.css';
import {Remedy} from './remedy.tsx';

type FindingListProps = {readonly findings: readonly FindingStatus[]; readonly limit?: number};

export function FindingList({findings, limit = 500}: FindingListProps): ReactNode {
  const t = useTranslate();
  if (findings.length === 0) return <EmptyState>{t('finding.none')}</EmptyState>;
  const effectsOf = ({heads}: FindingStatus) => findings.filter(({follows}) => follows !== null && follows === heads);
  const folded = new Set(findings.flatMap(effectsOf));
  const causes = findings
    .filter((finding) => !folded.has(finding))
    .map((finding) =>
      effectsOf(finding).length === 0
        ? finding
        : {...finding, level: worstLevel([finding, ...effectsOf(finding)].map(({level}) => level))},
    )
    .sort((a, b) => compareLevels(a.level, b.level));
  const left = causes.length - limit;
  return (
    <>
      <ul className={style['list']}>
        {causes.slice(0, limit).map((finding) => (
          <li key={`${finding.code}@${finding.where}@${JSON.stringify(finding.params)}`}>
            <OneFinding finding={finding} effects={effectsOf(finding)} />
          </li>
        ))}
      </ul>
      {left > 0 && (
        <EmptyState>
          <a href="/monitoring/findings">{t('finding.more', {count: left})}</a>
        </EmptyState>
      )}
    </>
  );
}

function OneFinding({
  finding,
  effects,
}: {
  readonly finding: FindingStatus;
  readonly effects: readonly FindingStatus[];
}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  return (
    <details className={style['finding']} data-level={finding.level}>
      <summary>
        <span className={style['level']}>
          <LevelMark level={finding.level} />
        </span>
        <span className={style['what']}>
          {finding.story === null || effects.length === 0
            ? localizedFinding(language, finding)
            : `${finding.story[language]} (${incidentText(language, 'consequences', {count: effects.length})})`}
        </span>
        <span className={style['where']}>{finding.where === 'cluster' ? t('finding.cluster') : finding.where}</span>
      </summary>
      <FindingDetails finding={finding} />
      {effects.length > 0 && <FindingList findings={effects} />}
    </details>
  );
}

function FindingDetails({finding}: {readonly finding: FindingStatus}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const rule = localizedRule(language, finding.code);
  const whatToDo = adviceText(finding.code, language);
  return (
    <dl className={style['proof']}>
      {rule !== undefined && (
        <>
          <dt>{t('finding.rule')}</dt>
          <dd>{rule}</dd>
        </>
      )}
      <dt>{t('finding.code')}</dt>
      <dd className="mono">
        {finding.code} @ {finding.where}
      </dd>
      {finding.remedy !== null && (
        <>
          <dt>{t('finding.remedy')}</dt>
          <dd>
            <Remedy remedy={finding.remedy} service={finding.service} where={finding.where} />
          </dd>
        </>
      )}
      {whatToDo !== undefined && (
        <>
          <dt>{t('finding.advice')}</dt>
          <dd>{withCode(whatToDo)}</dd>
        </>
      )}
      <dt>{t('finding.evidence')}</dt>
      <dd>
        {finding.evidence === '' ? (
          t('finding.no-evidence')
        ) : (
          <RawText title={t('finding.evidence')} text={finding.evidence} />
        )}
      </dd>
    </dl>
  );
}

/** The advice marks commands and paths with backticks. */
function withCode(text: string): ReactNode {
  return [...text.matchAll(/`([^`]*)`|[^`]+/g)].map(({0: plain, 1: code, index}) =>
    code === undefined ? plain : <code key={index}>{code}</code>,
  );
}
