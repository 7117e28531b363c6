// Generates the metrics reference page from the metric table.

import {metrics} from './metric-table.ts';
import {leftOutName, maxSeries, upName} from './write-metrics.ts';

/** The path of the generated reference page. */
export const metricsPage = 'docs/reference/metrics.md';

export function metricDocs(): string {
  const rows = metrics.map(
    ({name, type, labels, help}) =>
      `| \`${name}\` | ${type} | ${labels.map((label) => `\`${label}\``).join(' ')} | ${help} |`,
  );
  return `# Metrics

Generated from the metric table by \`node scripts/metrics-page.ts\`. Do not edit.

| Name | Type | Labels | Description |
|---|---|---|---|
| \`${upName}\` | gauge |  | 1 if this controller has cluster data; 0 if its realtime service is unresponsive (no other metric is exported). |
${rows.join('\n')}
| \`${leftOutName}\` | gauge |  | Series omitted because a metric had more than ${maxSeries}. |
`;
}
