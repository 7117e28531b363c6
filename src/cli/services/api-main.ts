// The entry point of the script web-api.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

const {apiServices} = await import('../../web/api-services.ts');
await runService(apiServices);
