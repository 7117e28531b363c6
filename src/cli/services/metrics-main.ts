// The entry point of the script web-metrics.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({metrics: async () => (await import('../../web/metrics/register-metrics.ts')).registerMetrics});
