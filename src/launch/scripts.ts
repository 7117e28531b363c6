// The scripts of the single executable. A process keeps its whole script in memory, so the services that run on every
// controller have smaller ones.

import {supervisorCommand} from '../core/slurm-lease.ts';
import {webServices} from '../core/web/services.ts';
import {scriptName} from './program-script.ts';

export type BundledScript = {readonly name: string; readonly entry: string};

export const scripts = {
  program: {name: scriptName, entry: 'src/main.ts'},
  supervisor: {name: 'supervisor.js', entry: 'src/supervisor/main.ts'},
  webApi: {name: 'web-api.js', entry: 'src/cli/services/api-main.ts'},
  webPages: {name: 'web-pages.js', entry: 'src/cli/services/pages-main.ts'},
} as const;

/** `serve` with an option or an unknown name needs the parser, which only the whole program has. */
export function scriptFor([command, ...args]: readonly string[]): BundledScript {
  if (command === supervisorCommand) return scripts.supervisor;
  const service = command === 'serve' && args.length === 1 ? webServices.find(({name}) => name === args[0]) : undefined;
  if (service === undefined) return scripts.program;
  return service.kind === 'pages' ? scripts.webPages : scripts.webApi;
}
