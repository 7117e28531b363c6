// The entry point of the script web-files.js (src/terminal/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({files: async () => (await import('../../../portal/files/register-files.ts')).registerFiles});
