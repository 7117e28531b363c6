// The entry point. It dispatches the arguments to one command, loads only what that command needs, and sets the exit
// code.

import {supervisorCommand} from './base/core/slurm-lease.ts';
import {version} from './version.ts';

const argv = process.argv.slice(2);

async function run(): Promise<number> {
  if (argv.length === 1 && argv[0] === 'version') {
    process.stdout.write(`${version}\n`);
    return 0;
  }
  // This module exits the process itself.
  if (argv[0] === supervisorCommand) await import('./controller/supervisor/main.ts');
  const io = (await import('./terminal/cli/process-io.ts')).processIo();
  const keptExit = argv.includes('--keep')
    ? await (await import('./terminal/cli/kept-status.ts')).askKeeper(argv, io)
    : null;
  // systemd starts a helper for each connection.
  return (
    keptExit ??
    (argv[0] === 'helper'
      ? await import('./terminal/cli/serve-helper.ts')
      : await import('./terminal/cli/program.ts')
    ).runProgram(argv, io)
  );
}

process.exitCode = await run();
