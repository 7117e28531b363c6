// Korean for the repair of the volume and of mounts.

import {definePhrases} from '../../core/message.ts';

export const glusterRepairTexts = definePhrases(() => ({}));
