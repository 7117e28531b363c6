// Shows a report for a range of months, and saves it as CSV or HTML.

import {Button, NativeSelect} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {reportCsv} from '../../../src/engine/report/csv.ts';
import {reportHtml} from '../../../src/engine/report/html.ts';
import {getReport, type ReportScope} from '../api/report.ts';
import {Note} from '../kit/failure-note.tsx';
import {PageHead} from '../kit/page-head.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useResource} from '../resource/use-resource.ts';
import {useTranslate, useWords} from '../words/use-words.tsx';
import {ReportSection} from './report-section.tsx';

const offeredMonths = 36;
const formats = {csv: reportCsv, html: reportHtml} as const;
/** The browser reads the file after the click has returned. */
const downloadGraceMs = 60_000;

function monthsAgo(count: number): string {
  const now = new Date();
  return new Date(Date.UTC(now.getFullYear(), now.getMonth() - count)).toISOString().slice(0, 7);
}

function save(name: string, content: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], {type: 'application/octet-stream'}));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), downloadGraceMs);
}

export function ReportPage({scope}: {readonly scope: ReportScope}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const [from, setFrom] = useState(monthsAgo(2));
  const [to, setTo] = useState(monthsAgo(0));
  const resource = useResource(getReport(scope, {from, to, language}));
  const report = resource.value;
  const months = Array.from({length: offeredMonths}, (_, index) => monthsAgo(index));
  return (
    <>
      <PageHead title={t(`report.${scope}`)} lead={report?.subtitle}>
        <NativeSelect
          aria-label={t('report.from')}
          value={from}
          onChange={(event) => setFrom(event.currentTarget.value)}
          data={months.filter((month) => month <= to)}
        />
        <NativeSelect
          aria-label={t('report.to')}
          value={to}
          onChange={(event) => setTo(event.currentTarget.value)}
          data={months.filter((month) => month >= from)}
        />
        {Object.entries(formats).map(([format, print]) => (
          <Button
            key={format}
            variant="default"
            disabled={report === null}
            onClick={() => report && save(`report-${from}-${to}.${format}`, print(report))}
          >
            {t('report.download', {format: format.toUpperCase()})}
          </Button>
        ))}
      </PageHead>
      <ResourceView resource={resource} lines={12}>
        {({warnings, sections}) => (
          <div className="stack">
            {warnings.map((warning) => (
              <Note key={warning} level="warning">
                {warning}
              </Note>
            ))}
            {sections
              .filter(({isCsvOnly}) => isCsvOnly !== true)
              .map((section) => (
                <ReportSection key={section.title} section={section} />
              ))}
          </div>
        )}
      </ResourceView>
    </>
  );
}
