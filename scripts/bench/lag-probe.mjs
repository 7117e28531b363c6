// Preloaded into the measured console. Once a second it writes the event loop delay in milliseconds to a file.

import {writeFileSync} from 'node:fs';
import {monitorEventLoopDelay} from 'node:perf_hooks';

const file = process.env['HPCHA_LAG_FILE'];
if (file !== undefined) {
  const delay = monitorEventLoopDelay({resolution: 5});
  delay.enable();
  // Resets the histogram, to exclude the program's start-up.
  process.on('SIGUSR2', () => delay.reset());
  setInterval(() => {
    writeFileSync(file, JSON.stringify({p99: delay.percentile(99) / 1e6, max: delay.max / 1e6}));
  }, 1000).unref();
}
