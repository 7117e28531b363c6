// One history chart, with a table of the same data.

import type {ReactNode} from 'react';
import {useRef} from 'react';
import {CartesianGrid, Line, LineChart, ResponsiveContainer, Tooltip, XAxis, YAxis} from 'recharts';
import {formatMoment} from '../../../src/base/core/quantity.ts';
import type {History} from '../../shared/api/history.ts';
import {getHistory} from '../../shared/api/history.ts';
import {localOffset} from '../../shared/events/local-time.ts';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import type {Resource} from '../../shared/resource/use-resource.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import type {ChartLines} from './chart-lines.ts';
import {chartLines, figuresOf} from './chart-lines.ts';
import type {ChartEntry} from './chart-table.ts';
import style from './history-chart.module.css';

type Span = {readonly from: number; readonly to: number};

export function HistoryChart({chart, span}: {readonly chart: ChartEntry; readonly span: Span}): ReactNode {
  const t = useTranslate();
  const resource = usePreviousWhileLoading(
    useResource(getHistory({metric: chart.metric, where: chart.where, ...span})),
  );
  return (
    <Panel title={t(chart.title)}>
      <ResourceView resource={resource} lines={5}>
        {(history) => {
          const lines = chartLines(history, chart.by, t('chart.cluster'));
          if (lines.rows.length === 0) return <EmptyState>{t('charts.empty')}</EmptyState>;
          return (
            <>
              <Drawing lines={lines} span={span} format={chart.format} title={t(chart.title)} />
              <Figures lines={lines} format={chart.format} />
            </>
          );
        }}
      </ResourceView>
    </Panel>
  );
}

/** Keeps the previous data while the next range loads, so that charts do not flicker. */
function usePreviousWhileLoading(resource: Resource<History>): Resource<History> {
  const last = useRef(resource);
  if (resource.value !== null || resource.failure !== null) last.current = resource;
  return resource.loading ? {...last.current, loading: true} : resource;
}

/** These colors work on dark and light backgrounds. Each line also has a dash pattern, so none depends on color. */
const colours = ['var(--accent)', 'var(--warning)', 'var(--unknown)', 'var(--info)', 'var(--ok)', 'var(--critical)'];
const patterns = ['', '6 3', '2 3', '9 3 2 3', '12 4', '4 2 1 2', '1 4', '8 2 8 2'];

export function colourOf(index: number): string {
  return colours[index % colours.length] ?? 'currentColor';
}

type DrawingProps = {
  readonly lines: ChartLines;
  readonly span: Span;
  readonly format: (value: number) => string;
  readonly title: string;
};

function Drawing({lines, span, format, title}: DrawingProps): ReactNode {
  const moment = (at: number): string => formatMoment(at, Date.now(), localOffset(at)).replace(/:\d\d$/, '');
  // A count, such as the fault tolerance, gets no ticks between its values.
  const isWhole = lines.rows.every((row) => Object.values(row).every((value) => Number.isInteger(value ?? 0)));
  const domain = [span.from * 1000, span.to * 1000];
  return (
    <div className={style['drawing']} role="img" aria-label={title}>
      <ResponsiveContainer width="100%" height={170}>
        <LineChart data={[...lines.rows]} margin={{top: 6, right: 6, bottom: 0, left: 0}} accessibilityLayer={false}>
          <CartesianGrid stroke="var(--hairline)" vertical={false} />
          <XAxis
            dataKey="at"
            type="number"
            domain={domain}
            tickFormatter={moment}
            minTickGap={48}
            stroke="var(--edge)"
            tick={{fill: 'var(--quiet)', fontSize: 11}}
            tickLine={false}
          />
          <YAxis
            width={64}
            tickFormatter={(value: number) => format(value)}
            stroke="none"
            tick={{fill: 'var(--quiet)', fontSize: 11}}
            tickCount={4}
            allowDecimals={!isWhole}
          />
          <Tooltip
            labelFormatter={(at) => (typeof at === 'number' ? moment(at) : '')}
            formatter={(value) => (typeof value === 'number' ? format(value) : '–')}
            contentStyle={{background: 'var(--raised)', border: '1px solid var(--edge)', borderRadius: 6, fontSize: 12}}
            labelStyle={{color: 'var(--quiet)'}}
            isAnimationActive={false}
          />
          {lines.names.map((name, index) => (
            <Line
              key={name}
              dataKey={name}
              type="monotone"
              stroke={colourOf(index)}
              strokeDasharray={patterns[index % patterns.length] ?? ''}
              strokeWidth={1.8}
              dot={false}
              isAnimationActive={false}
              connectNulls={false}
            />
          ))}
        </LineChart>
      </ResponsiveContainer>
    </div>
  );
}

function Figures({lines, format}: {readonly lines: ChartLines; readonly format: (value: number) => string}): ReactNode {
  const t = useTranslate();
  const text = (value: number | null): string => (value === null ? '–' : format(value));
  return (
    <table className={style['figures']}>
      <thead>
        <tr>
          <th scope="col">{t('charts.series')}</th>
          <th scope="col">{t('charts.last')}</th>
          <th scope="col">{t('charts.least')}</th>
          <th scope="col">{t('charts.most')}</th>
        </tr>
      </thead>
      <tbody>
        {figuresOf(lines).map(({name, last, least, most}, index) => (
          <tr key={name}>
            <th scope="row">
              <svg width="22" height="8" aria-hidden="true">
                <line
                  x1="0"
                  y1="4"
                  x2="22"
                  y2="4"
                  stroke={colourOf(index)}
                  strokeWidth="2"
                  strokeDasharray={patterns[index % patterns.length] ?? ''}
                />
              </svg>
              {name}
            </th>
            <td>{text(last)}</td>
            <td>{text(least)}</td>
            <td>{text(most)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
