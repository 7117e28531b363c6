// The entry point of the script web-pages.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

const {pageServices} = await import('../../../portal/pages/register-pages.ts');
await runService(pageServices);
