// Runs `serve NAME` as systemd starts it, without loading the parser or the other commands.

import type {ServiceLoaders} from '../../../portal/serve.ts';
import {printFailure} from '../print-failure.ts';
import {processIo} from '../process-io.ts';
import {exitAfterFailure} from './exit-after-failure.ts';

export async function runService(loaders: ServiceLoaders): Promise<void> {
  const io = processIo();
  const [, name = ''] = process.argv.slice(2);
  const {serve} = await import('../../../portal/serve.ts');
  const {settingsPath} = await import('../../../portal/settings.ts');
  process.exitCode = await printFailure(exitAfterFailure(serve(loaders, name, settingsPath, io)), io);
}
