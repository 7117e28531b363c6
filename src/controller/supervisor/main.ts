// The entry point of `hpcha-tui slurm-ha`. The single executable has it as a separate script, so that its two services
// do not hold the rest of the program in memory.

import {supervisorCommand} from '../../base/core/slurm-lease.ts';
import {ownCommand} from '../../base/system/own-command.ts';
import {runSupervisorCommand} from './commands.ts';
import {runThroughLauncher, serveLaunches} from './system/launcher.ts';
import {linux} from './system/linux.ts';

const launcherCommand = 'launcher';

function main(argv: readonly string[]): Promise<number> {
  if (argv[0] === launcherCommand) {
    linux.keepHeapSmall();
    return serveLaunches();
  }
  if (argv[0] !== 'supervise') return runSupervisorCommand(linux, argv);
  const run = runThroughLauncher([...ownCommand(), supervisorCommand, launcherCommand]);
  return runSupervisorCommand({...linux, run}, argv);
}

// Connections and timers of the services would keep the process alive.
process.exit(await main(process.argv.slice(3)));
