// The Korean for the phrases of the console.

import {definePhrases} from '../../core/message-catalogue.ts';

export const consolePhrases = definePhrases(() => ({}));
