// Reads the table of licences.

import {toHpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {licenseErrorDirectory, readLicenses} from '../../base/core/slurm/licenses.ts';
import type {Table} from '../../base/core/table.ts';
import {t} from '../../base/text/phrases.ts';
import {defineCommand, linesByFile} from '../../probes/read-kit.ts';
import {controllersWith} from '../config/hosts.ts';
import type {SlurmClient} from './slurm-client.ts';

export async function readLicenseTable(slurm: SlurmClient): Promise<Table> {
  const [licenses, problems] = await Promise.all([readLicenses(slurm), readCommandFailures(slurm)]);
  const byUser = (seats: ReadonlyMap<string, number>): readonly string[] =>
    [...seats].sort(([a, x], [b, y]) => y - x || a.localeCompare(b)).map(([user, count]) => `${user}:${count}`);
  return {
    columns: [
      {key: 'name', title: t('licence')},
      {key: 'total', title: t('seats')},
      {key: 'used', title: t('used by jobs')},
      {key: 'outside', title: t('outside Slurm')},
      {key: 'free', title: t('free seats')},
      {key: 'users', title: t('held by')},
      {key: 'waiting', title: t('waiting for it')},
    ],
    rows: licenses.map(({name, total, used, outside, holders, waiting}) => [
      ...[name, total, used, outside, Math.max(0, total - used - outside)],
      ...[byUser(holders), byUser(waiting)],
    ]),
    problems,
  };
}

/** Only the active controller runs the commands, so one that is down has no current failure to report. */
async function readCommandFailures({source: {config, transport}, signal}: SlurmClient): Promise<readonly Text[]> {
  const paths = Object.entries(config.slurm.licenses ?? {})
    .filter(([, {command}]) => command !== undefined)
    .map(([name]) => `${licenseErrorDirectory}/${name}`);
  if (paths.length === 0) return [];
  const command = defineCommand('license-errors', ['grep', '-sH', '', ...paths], {acceptedExitCodes: [0, 1, 2]});
  const failures = controllersWith(config, 'slurm').map(async ({hostname: host}) => {
    try {
      const {stdout} = await transport.connection(host).reader.read(command, signal);
      return [...linesByFile(stdout)].map(([path, lines]) => {
        const name = path.slice(licenseErrorDirectory.length + 1);
        return t('the seats of {name} outside Slurm are not current ({host}): {why}', {
          name,
          host,
          why: lines.join(' '),
        });
      });
    } catch (thrown) {
      const error = toHpchaError(thrown, host);
      if (error.code === 'unreachable' || error.code === 'timeout') return [];
      throw error;
    }
  });
  return (await Promise.all(failures)).flat();
}
