// Generates docs/reference/metrics.md and the Grafana dashboard from the table of metrics.

import {mkdirSync, writeFileSync} from 'node:fs';
import {grafanaDashboard} from '../src/portal/metrics/grafana-dashboard.ts';
import {metricDocs, metricsPage} from '../src/portal/metrics/metrics-page.ts';

const root = new URL('..', import.meta.url);
writeFileSync(new URL(metricsPage, root), metricDocs());
mkdirSync(new URL('templates/web/', root), {recursive: true});
// Grafana's templates use only {{…}}, so they cannot collide with Eta's tags.
writeFileSync(
  new URL('templates/web/grafana-dashboard.json.eta', root),
  `${JSON.stringify(grafanaDashboard('<%= it.cluster %>'), null, 1)}\n`,
);
