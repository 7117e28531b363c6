// Defines the commands for daily work: `jobs`, `nodes`, Slurm's tables, `exec` and `report`.

import {type Command, InvalidArgumentError, Option} from 'commander';
import {jobOrders, nodeOrders} from '../../base/core/workload-lists.ts';
import {tablePages, tableTopics} from '../../base/text/table-pages.ts';
import type {Bind, CommandOptions} from './options.ts';
import {addRunFlags} from './run/run-flags.ts';
import {addUserCommands} from './user-commands.ts';

export function addWorkloadCommands(program: Command, bind: Bind): void {
  bind(
    program
      .command('jobs [id]')
      .option('--user <names>')
      .option('--account <names>')
      .option('--partition <names>')
      .option('--state <states>')
      .option('--node <hosts>')
      .option('--filter <words>')
      .addOption(new Option('--finished <days>').argParser(parseDays))
      .option('--use')
      .addOption(new Option('--sort <order>').choices(jobOrders))
      .addOption(new Option('--print <file>').choices(['stdout', 'stderr', 'script'])),
    async (io, options, [id]) => (await import('./workload.ts')).runJobs(io, options, id),
  );
  bind(
    program
      .command('nodes')
      .option('--partition <names>')
      .option('--state <states>')
      .option('--filter <words>')
      .option('--use')
      .addOption(new Option('--sort <order>').choices(nodeOrders)),
    async (io, options) => (await import('./workload.ts')).runNodes(io, options),
  );
  addUserCommands(program, bind);
  for (const topic of tableTopics.filter((each) => tablePages[each].command === undefined))
    bind(program.command(topic), async (io, options) => (await import('./workload.ts')).runTable(io, options, topic));
  bind(addRunFlags(program.command('exec <hosts> <command...>').option('--user <name>')), async (io, options, words) =>
    (await import('./exec.ts')).runExec(io, options, words),
  );
  bind(
    program
      .command('report')
      .option('--from <date>')
      .option('--to <date>')
      .option('--user <names>')
      .option('--account <names>')
      .option('--usage')
      .addOption(new Option('--format <format>').choices(['text', 'csv', 'html']))
      .option('--output <file>'),
    async (io, options) => (await import('./report.ts')).runReport(io, options),
  );
}

function parseDays(text: string): number {
  if (/^[1-9]\d*$/.test(text) && Number(text) <= 366) return Number(text);
  throw new InvalidArgumentError('expected a number of days from 1 to 366');
}

/** The options of a list as a filter, in the form that is typed after `/` in the console. */
export function filterOf(options: CommandOptions): string {
  const terms = ['user', 'account', 'partition', 'state', 'node'].flatMap((field) =>
    typeof options[field] === 'string' ? [`${field}=${options[field]}`] : [],
  );
  return [...terms, options['filter'] ?? ''].join(' ').trim();
}
