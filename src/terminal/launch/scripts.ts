// The scripts of the single executable. A process keeps its whole script in memory, so each process that runs
// permanently on a controller has a smaller one.

import {supervisorCommand} from '../../base/core/slurm-lease.ts';
import {webServices} from '../../base/core/web/services.ts';
import {scriptName} from './program-script.ts';

export type BundledScript = {readonly name: string; readonly entry: string};

export const scripts = {
  program: {name: scriptName, entry: 'src/main.ts'},
  supervisor: {name: 'supervisor.js', entry: 'src/controller/supervisor/main.ts'},
  look: {name: 'helper-look.js', entry: 'src/terminal/cli/services/look-main.ts'},
  auth: {name: 'web-auth.js', entry: 'src/terminal/cli/services/auth-main.ts'},
  jobs: {name: 'web-jobs.js', entry: 'src/terminal/cli/services/jobs-main.ts'},
  files: {name: 'web-files.js', entry: 'src/terminal/cli/services/files-main.ts'},
  metrics: {name: 'web-metrics.js', entry: 'src/terminal/cli/services/metrics-main.ts'},
  realtime: {name: 'web-realtime.js', entry: 'src/terminal/cli/services/realtime-main.ts'},
  pages: {name: 'web-pages.js', entry: 'src/terminal/cli/services/pages-main.ts'},
} as const;

/** A command line with an option or an unknown name needs the parser, which only the whole program has. */
export function scriptFor([command, ...args]: readonly string[]): BundledScript {
  if (command === supervisorCommand) return scripts.supervisor;
  const onlyArgument = args.length === 1 ? args[0] : undefined;
  if (command === 'helper' && onlyArgument === 'look') return scripts.look;
  const service = command === 'serve' ? webServices.find(({name}) => name === onlyArgument) : undefined;
  if (service === undefined) return scripts.program;
  return service.kind === 'pages' ? scripts.pages : scripts[service.name];
}
