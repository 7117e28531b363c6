// The entry point of the script web-realtime.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({
  realtime: async () => (await import('../../../portal/realtime/register-realtime.ts')).registerRealtime,
});
