// Serves the site of the browser tests to look at it: `node test/browser/chromium/site/serve.ts [PORT]`.

import {openSite} from './open-site.ts';
import {everyonesPassword} from './people.ts';

const {origin} = await openSite({port: Number(process.argv[2] ?? 8090)});
process.stdout.write(`${origin}  (mina, bora, oscar or ada; password: ${everyonesPassword})\n`);
