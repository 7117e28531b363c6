// The entry point of the script web-auth.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({auth: async () => (await import('../../../portal/auth/register-auth.ts')).registerAuth});
