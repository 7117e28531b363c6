// The entry point of the script web-files.js (src/launch/scripts.ts).

import {runService} from './run-service.ts';

await runService({files: async () => (await import('../../web/files/register-files.ts')).registerFiles});
