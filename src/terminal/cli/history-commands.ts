// Defines the commands that show what happened in the past: `replay`, `incidents` and `logs`.

import type {Command} from 'commander';
import {InvalidArgumentError, Option} from 'commander';
import type {Bind, RunCommand} from './options.ts';

export function addReplayCommands(program: Command, bind: Bind): void {
  bind(
    program
      .command('replay [file]')
      .addOption(new Option('--speed <n>').argParser(parseSpeed).default(1))
      .option('--judge'),
    async (io, options, args) => {
      const {listRecordings, runReplay} = await import('./replay.ts');
      return args[0] === undefined ? listRecordings(io, options) : runReplay(io, options, args[0]);
    },
  );
  const incidents = program.command('incidents').option('--markdown').option('--local');
  const report: RunCommand = async (io, options, [id]) =>
    (await import('./incidents.ts')).runIncidents(io, options, id);
  bind(incidents, report);
  bind(incidents.command('show <id>'), report);
  bind(
    program
      .command('logs')
      .option('--unit <unit>')
      .option('--host <controller>')
      .option('--since <time>')
      .option('--priority <severity>')
      .option('--grep <words>')
      .option('--follow'),
    async (io, options) => (await import('./logs.ts')).runLogs(io, options),
  );
}

function parseSpeed(text: string): number {
  const value = Number(text);
  if (value >= 0.25 && value <= 64) return value;
  throw new InvalidArgumentError('expected a number from 0.25 to 64');
}
