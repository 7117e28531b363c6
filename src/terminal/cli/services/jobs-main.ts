// The entry point of the script web-jobs.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({jobs: async () => (await import('../../../portal/jobs/register-jobs.ts')).registerJobs});
