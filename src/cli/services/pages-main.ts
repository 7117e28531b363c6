// The entry point of the script web-pages.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

const {pageServices} = await import('../../web/pages/register-pages.ts');
await runService(pageServices);
