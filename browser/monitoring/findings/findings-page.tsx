// Lists all findings, worst first, with filters for level and text.

import {TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import type {FindingLevel} from '../../../src/base/core/level.ts';
import type {FindingStatus} from '../../shared/api/status.ts';
import {FindingList} from '../../shared/findings/finding-list.tsx';
import {LiveBody} from '../../shared/frame/live-body.tsx';
import {ChoiceRow} from '../../shared/kit/choice-row.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {localizedFinding} from '../../shared/words/localized-findings.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';

const levels = ['all', 'critical', 'unknown', 'warning', 'info'] as const;

export function FindingsPage(): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const [level, setLevel] = useState<(typeof levels)[number]>('all');
  const [text, setText] = useState('');
  const fits = (finding: FindingStatus): boolean =>
    (level === 'all' || finding.level === level) &&
    `${finding.code} ${finding.where} ${finding.service ?? ''} ${localizedFinding(language, finding)}`
      .toLowerCase()
      .includes(text.trim().toLowerCase());
  const word = (one: FindingLevel | 'all'): string => (one === 'all' ? t('frame.all') : t(`level.${one}`));
  return (
    <>
      <PageHead title={t('findings.title')} lead={t('findings.lead')}>
        <TextInput
          data-filter
          type="search"
          aria-label={t('findings.filter')}
          placeholder={t('findings.filter')}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <ChoiceRow label={t('findings.level')} options={levels} word={word} chosen={level} choose={setLevel} />
      </PageHead>
      <LiveBody>
        {({findings}) => {
          const shown = findings.filter(fits);
          const hidden = findings.length - shown.length;
          return (
            <Panel
              title={t('findings.title')}
              flush
              aside={hidden > 0 && <span>{t('findings.hidden', {count: hidden})}</span>}
            >
              {shown.length === 0 && hidden > 0 ? (
                <EmptyState>{t('findings.hidden', {count: hidden})}</EmptyState>
              ) : (
                <FindingList findings={shown} />
              )}
            </Panel>
          );
        }}
      </LiveBody>
    </>
  );
}
