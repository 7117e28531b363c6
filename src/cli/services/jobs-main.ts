// The entry point of the script web-jobs.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({jobs: async () => (await import('../../web/jobs/register-jobs.ts')).registerJobs});
