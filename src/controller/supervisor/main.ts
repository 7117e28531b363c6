// The entry point of `hpcha-tui slurm-ha`. The single executable has it as a separate script, so that its two services
// do not hold the rest of the program in memory.

import {runSupervisorCommand} from './commands.ts';
import {linux} from './system/linux.ts';

// Connections and timers of the services would keep the process alive.
process.exit(await runSupervisorCommand(linux, process.argv.slice(3)));
