// Korean for the automatic recovery of Galera.

import {definePhrases} from '../../core/message.ts';

export const galeraRecoveryTexts = definePhrases(() => ({}));
