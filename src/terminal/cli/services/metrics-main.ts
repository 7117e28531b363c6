// The entry point of the script web-metrics.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({metrics: async () => (await import('../../../portal/metrics/register-metrics.ts')).registerMetrics});
