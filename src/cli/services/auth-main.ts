// The entry point of the script web-auth.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({auth: async () => (await import('../../web/auth/register-auth.ts')).registerAuth});
