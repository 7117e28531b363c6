// Writes the findings reference in every language.

import {writeFileSync} from 'node:fs';
import {languages} from '../src/base/core/message.ts';
import {findingsReference, referencePages} from './findings-reference/page.ts';

for (const language of languages) {
  writeFileSync(new URL(`../${referencePages[language]}`, import.meta.url), findingsReference(language));
}
