// The commands that read a controller's record of the disk usage, and the part of it that the host probe keeps.

import {diskUsageFile, diskWarningsFile, parseUsageRecord} from '../../base/core/disk-usage.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {HostFacts} from '../../base/core/facts/host.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {defineCommand, type ResultsByName, requiredOutput} from '../read-kit.ts';

/** Exit code 2 means that the controller has measured nothing. */
const readRecord = (name: string, file: string): ReadCommand =>
  defineCommand(name, ['grep', '-s', '', file], {privileged: true, acceptedExitCodes: [0, 1, 2]});

export const diskUsageCommand = readRecord('disk-usage', diskUsageFile);
const diskWarningsCommand = readRecord('disk-warnings', diskWarningsFile);

export function diskWarningsCommands({storage}: ClusterConfig): readonly ReadCommand[] {
  return storage.quotas === undefined ? [] : [diskWarningsCommand];
}

export function diskWarningsFact(
  results: ResultsByName,
  config: ClusterConfig,
  host: HostName,
): Pick<HostFacts, 'diskWarnings'> {
  const [text = ''] = diskWarningsCommands(config).map((command) => requiredOutput(results, command, host).stdout);
  return text === '' ? {} : {diskWarnings: requireUsageRecord(text, host)};
}

export function requireUsageRecord(text: string, where: HostName): NonNullable<HostFacts['diskWarnings']> {
  const record = parseUsageRecord(text);
  if (record !== undefined) return record;
  throw new HpchaError({code: 'parse', where, what: t('a file is damaged, or has the format of a later version')});
}
