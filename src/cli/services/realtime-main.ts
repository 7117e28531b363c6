// The entry point of the script web-realtime.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({realtime: async () => (await import('../../web/realtime/register-realtime.ts')).registerRealtime});
