// Defines `setup`, `start`, `stop`, `test`, `maintenance`, `can-stop`, `drill`, `runs` and `journal`.

import type {Command} from 'commander';
import {type Bind, repeatableOption} from './options.ts';
import {addRunFlags} from './run/run-flags.ts';

export function addRunCommands(program: Command, bind: Bind): void {
  bind(
    addRunFlags(program.command('setup'))
      .option('--all')
      .option('--nodes <list>')
      .option('--skip-base')
      .option('--skip-multihead')
      .addOption(repeatableOption('--skip-phase <n>')),
    async (io, options) => (await import('./setup.ts')).runSetup(io, options),
  );
  bind(
    addRunFlags(program.command('start'))
      .option('--degraded')
      .option('--phase <n>')
      .option('--start-phase <n>')
      .option('--end-phase <n>')
      .addOption(repeatableOption('--skip-phase <n>')),
    async (io, options) => (await import('./setup.ts')).runStart(io, options),
  );
  bind(addRunFlags(program.command('stop')).option('--service <name>'), async (io, options) =>
    (await import('./setup.ts')).runStop(io, options),
  );
  bind(
    addRunFlags(program.command('test'))
      .option('--all')
      .option('--test <name>')
      .addOption(repeatableOption('--skip-test <name>'))
      .option('--report <file>')
      .option('--web-user <name>'),
    async (io, options) => (await import('./test.ts')).runTest(io, options),
  );
  addDrills(program, bind);
  addRuns(program, bind);
  addJournal(program, bind);
  bind(addRunFlags(program.command('maintenance <on|off> <host>')).option('--hours <n>'), async (io, options, args) =>
    (await import('./maintenance.ts')).runMaintenance(io, options, args),
  );
  bind(program.command('can-stop <host>'), async (io, options, args) =>
    (await import('./can-stop.ts')).runCanStop(io, options, args[0] ?? ''),
  );
  // Internal: the Runner's process, which reads its input from a pipe.
  bind(program.command('__runner <id>', {hidden: true}), async () => {
    return (await import('./run/runner-process.ts')).runRunnerProcess();
  });
}

function addDrills(program: Command, bind: Bind): void {
  const drill = program.command('drill');
  bind(drill.command('list'), async (io, options) => {
    return (await import('./drill.ts')).runDrillList(io, options);
  });
  bind(addRunFlags(drill.command('run <id>')).option('--target <host>'), async (io, options, args) =>
    (await import('./drill.ts')).runDrillRun(io, options, args[0] ?? ''),
  );
  bind(drill.command('report [run]'), async (io, options, args) => {
    return (await import('./drill-reports.ts')).runDrillReport(io, options, args[0]);
  });
  bind(drill.command('history [id]'), async (io, options, args) => {
    return (await import('./drill-reports.ts')).runDrillHistory(io, options, args[0]);
  });
  // Internal: the second observer of a drill. It runs on a controller and reads its instructions from stdin.
  bind(program.command('__vantage', {hidden: true}), async (io) => {
    return (await import('../../engine/runner/drill/observer-program.ts')).runObserverProcess(io.signal);
  });
}

function addJournal(program: Command, bind: Bind): void {
  const journal = program.command('journal');
  bind(journal, async (io, options) => (await import('./journal.ts')).runJournal(io, options));
  bind(journal.command('verify'), async (io, options) => (await import('./journal.ts')).runJournalVerify(io, options));
}

function addRuns(program: Command, bind: Bind): void {
  const runs = program.command('runs');
  bind(runs.command('list'), async (io, options) => {
    return (await import('./runs.ts')).runRunsList(io, options);
  });
  bind(runs.command('show [id]'), async (io, options, args) => {
    return (await import('./runs.ts')).runRunsShow(io, options, args[0]);
  });
  bind(runs.command('attach [id]'), async (io, options, args) => {
    return (await import('./runs.ts')).runRunsAttach(io, options, args[0]);
  });
  bind(runs.command('cancel [id]'), async (io, options, args) => {
    return (await import('./runs.ts')).runRunsCancel(io, options, args[0]);
  });
  bind(runs.command('release [id]').option('--yes'), async (io, options, args) =>
    (await import('./runs-release.ts')).runRunsRelease(io, options, args[0]),
  );
}
