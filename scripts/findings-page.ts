// Writes docs/findings.md from the catalogue of findings and rules.

import {writeFileSync} from 'node:fs';
import {findingDocs} from '../src/text/findings-page.ts';
import {rulesPage} from '../src/text/rules.ts';

writeFileSync(new URL(`../${rulesPage}`, import.meta.url), findingDocs());
