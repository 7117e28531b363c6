// One table of a report, with its charts.

import {Fragment, type ReactNode} from 'react';
import {reportText} from '../../../src/base/text/report.ts';
import {type Cell, type Chart, chartsOf, formatCell, type Section} from '../../../src/engine/report/tables.ts';
import {EmptyState, Panel} from '../kit/panel.tsx';
import {useWords} from '../words/use-words.tsx';
import style from './report-section.module.css';

export function ReportSection({section}: {readonly section: Section}): ReactNode {
  const {language} = useWords();
  const charts = chartsOf(section);
  return (
    <Panel title={section.title} flush>
      {section.note !== undefined && <p className={style['note']}>{section.note}</p>}
      {charts.length > 0 && (
        <div className={style['charts']}>
          {charts.map((chart) => (
            <BarChart key={chart.title} chart={chart} />
          ))}
        </div>
      )}
      {section.rows.length === 0 ? (
        <EmptyState>{reportText(language, 'none')}</EmptyState>
      ) : (
        <Table section={section} />
      )}
    </Panel>
  );
}

/** The table has the same figures, so screen readers skip the chart. */
function BarChart({chart: {title, bars}}: {readonly chart: Chart}): ReactNode {
  return (
    <figure aria-hidden="true">
      <figcaption>{title}</figcaption>
      <div className={style['bars']}>
        {bars.map(({label, amount, percent}) => (
          <Fragment key={label}>
            <span>{label}</span>
            <svg aria-hidden="true">
              <rect height="100%" width={`${percent}%`} />
            </svg>
            <span className={style['amount']}>{amount}</span>
          </Fragment>
        ))}
      </div>
    </figure>
  );
}

function Table({section: {columns, rows, total}}: {readonly section: Section}): ReactNode {
  const cells = (row: readonly Cell[]): ReactNode =>
    columns.map((column, index) => (
      <td key={column.title} data-label={column.title} className={column.decimals === undefined ? undefined : 'end'}>
        {formatCell(row[index] ?? null, column)}
      </td>
    ));
  return (
    <table className={`plain cards ${style['table']}`}>
      <thead>
        <tr>
          {columns.map(({title, decimals}) => (
            <th scope="col" key={title} className={decimals === undefined ? undefined : 'end'}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>{cells(row)}</tr>
        ))}
        {total !== undefined && <tr className={style['total']}>{cells(total)}</tr>}
      </tbody>
    </table>
  );
}
