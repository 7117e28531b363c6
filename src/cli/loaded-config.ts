// Prints the warnings about a configuration to stderr.

import type {ConfigMessage} from '../config/message.ts';
import {formatMessage} from '../config/message.ts';
import type {Language} from '../core/message.ts';
import {translate} from '../core/message.ts';
import {t} from '../text/phrases.ts';
import type {CliIo} from './io.ts';

export function printWarnings(io: CliIo, warnings: readonly ConfigMessage[], language: Language): void {
  for (const warning of warnings)
    io.stderr(`${translate(t('warning: {what}', {what: formatMessage(warning)}), language)}\n`);
}
