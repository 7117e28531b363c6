// A report as one HTML page with charts. It has no script and loads nothing, so it can be mailed and printed.

import {reportText} from '../../base/text/report.ts';
import {type Cell, type Chart, chartsOf, formatCell, type ReportDocument, type Section} from './tables.ts';

const styleSheet = `
:root { color-scheme: light dark; --ink: #1b2430; --soft: #566273; --line: #d9dee6; --bar: #2f6fb7; --paper: #fff }
@media screen and (prefers-color-scheme: dark) {
  :root { --ink: #e4e8ee; --soft: #a3adbb; --line: #39424f; --bar: #6aa6e8; --paper: #161b22 }
}
body { max-width: 62rem; margin: 2rem auto; padding: 0 1rem; color: var(--ink); background: var(--paper);
  font: 15px/1.5 system-ui, "Noto Sans KR", "Malgun Gothic", sans-serif; word-break: keep-all }
h1 { margin-bottom: 0; overflow-wrap: anywhere }
h2 { margin: 2.5rem 0 0.5rem; break-after: avoid }
p, figcaption, thead { color: var(--soft) }
.warning { padding: 0.5rem 1rem; border-left: 4px solid #c77700; color: inherit }
.charts { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr)); gap: 1rem 3rem }
figure { margin: 0 0 1rem; break-inside: avoid }
.bars { display: grid; grid-template-columns: fit-content(9rem) 1fr auto; gap: 0.15rem 0.75rem; align-items: center }
.bars span { overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
.bars svg { width: 100%; height: 0.9rem; fill: var(--bar) }
.table { overflow-x: auto }
table { width: 100%; border-collapse: collapse }
th, td { padding: 0.3rem 0.6rem; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top }
td:first-child { white-space: nowrap }
tfoot { font-weight: 600 }
.number { text-align: right; font-variant-numeric: tabular-nums }
`;

function escapeHtml(text: string): string {
  return text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

export function reportHtml({language, title, subtitle, warnings, sections}: ReportDocument): string {
  const none = reportText(language, 'none');
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeHtml(title)}</title>
<style>${styleSheet}</style>
</head>
<body><main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(subtitle)}</p>
${warnings.map((warning) => `<p class="warning">${escapeHtml(warning)}</p>\n`).join('')}${sections
  .filter(({isCsvOnly}) => isCsvOnly !== true)
  .map((section) => sectionHtml(section, none))
  .join('')}</main></body>
</html>
`;
}

function sectionHtml(section: Section, none: string): string {
  const {title, note, rows} = section;
  const head = `<h2>${escapeHtml(title)}</h2>\n${note === undefined ? '' : `<p>${escapeHtml(note)}</p>\n`}`;
  if (rows.length === 0) return `${head}<p>${escapeHtml(none)}</p>\n`;
  const charts = chartsOf(section).map(chartHtml);
  return `${head}${charts.length === 0 ? '' : `<div class="charts">${charts.join('')}</div>\n`}${tableHtml(section)}`;
}

function chartHtml({title, bars}: Chart): string {
  const rows = bars.map(({label, amount, percent}) => {
    const bar = `<svg aria-hidden="true"><rect height="100%" width="${percent.toFixed(2)}%"/></svg>`;
    return `<span>${escapeHtml(label)}</span>${bar}<span class="number">${amount}</span>`;
  });
  return `<figure><figcaption>${escapeHtml(title)}</figcaption><div class="bars">${rows.join('')}</div></figure>`;
}

function tableHtml({columns, rows, total}: Section): string {
  const rowHtml = (tag: 'th' | 'td', cells: readonly Cell[]): string => {
    const html = columns.map((column, index) => {
      const kind = column.decimals === undefined ? '' : ' class="number"';
      return `<${tag}${kind}>${escapeHtml(formatCell(cells[index] ?? null, column))}</${tag}>`;
    });
    return `<tr>${html.join('')}</tr>\n`;
  };
  const head = rowHtml(
    'th',
    columns.map(({title}) => title),
  );
  const foot = total === undefined ? '' : `<tfoot>${rowHtml('td', total)}</tfoot>`;
  const body = rows.map((row) => rowHtml('td', row)).join('');
  return `<div class="table" tabindex="0"><table><thead>${head}</thead><tbody>${body}</tbody>${foot}</table></div>\n`;
}
