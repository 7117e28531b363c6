// Prints the warnings about a configuration to stderr.

import type {Language} from '../../base/core/message.ts';
import {translate} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {ConfigMessage} from '../../engine/config/message.ts';
import {formatMessage} from '../../engine/config/message.ts';
import type {CliIo} from './io.ts';

export function printWarnings(io: CliIo, warnings: readonly ConfigMessage[], language: Language): void {
  for (const warning of warnings)
    io.stderr(`${translate(t('warning: {what}', {what: formatMessage(warning)}), language)}\n`);
}
