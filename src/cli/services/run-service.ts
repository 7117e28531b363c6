// Runs `serve NAME` as systemd starts it, without loading the parser or the other commands.

import type {ServiceLoaders} from '../../web/serve.ts';
import {processIo} from '../process-io.ts';

export async function runService(loaders: ServiceLoaders): Promise<void> {
  const io = processIo();
  const [, name = ''] = process.argv.slice(2);
  const {serve} = await import('../../web/serve.ts');
  const {settingsPath} = await import('../../web/settings.ts');
  try {
    process.exitCode = await serve(loaders, name, settingsPath, io);
  } catch (thrown) {
    const {describeError} = await import('../print-error.ts');
    const {text, exitCode} = describeError(thrown, {json: false, verbose: false, language: 'en'});
    // A client that keeps reconnecting would keep the process alive, and systemd would never restart it.
    process.stderr.write(text, () => process.exit(exitCode));
  }
}
