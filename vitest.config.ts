// The test projects: pure and component tests, screens in a pty, pages in a browser, and real controllers in labs.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {defineConfig, type Plugin} from 'vitest/config';
import {patchInkRenderer} from './scripts/build/quick-drawing.ts';

/** Applies the build's patch to Ink's renderer, so that tests draw frames as the built program does. */
const inkAsShipped: Plugin = {
  name: 'ink-as-shipped',
  enforce: 'pre',
  load(path) {
    if (!path.includes('/node_modules/ink/build/')) return null;
    // Ink's source maps refer to files that are not published.
    const code = readFileSync(path, 'utf8').replace(/^\/\/# sourceMappingURL=.*/m, '');
    if (!path.endsWith('/renderer.js')) return code;
    return patchInkRenderer(code, readFileSync(join(path, '../output.js'), 'utf8'));
  },
};

const onLab = {
  globalSetup: ['test/lab/support/take-down.ts'],
  testTimeout: 600_000,
  hookTimeout: 1_800_000,
  fileParallelism: false,
  isolate: false,
};

export default defineConfig({
  test: {
    // The source code sleeps with node:timers/promises, so fake timers must cover that module too.
    fakeTimers: {fakeNodeBuiltins: true},
    setupFiles: ['test/support/isolate-mocks.ts', 'test/support/phrases-as-english.ts'],
    projects: [
      {
        extends: true,
        plugins: [inkAsShipped],
        test: {
          name: 'pure',
          server: {deps: {inline: ['ink', 'ink-testing-library']}},
          include: ['test/**/*.test.{ts,tsx}'],
          exclude: [
            'test/lab/**',
            'test/screen/**',
            'test/long/**',
            'test/package/**',
            'test/browser/chromium/**',
            'node_modules/**',
          ],
          // These limits only detect a hang. They must hold on a slow machine, because this project is never retried.
          testTimeout: 180_000,
          hookTimeout: 180_000,
          expect: {poll: {timeout: 20_000}},
          // These options save about 10 % of the CPU time.
          execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc'],
          // Modules are loaded once per worker, which is much faster. No test may leave a module's state changed.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'screen',
          include: ['test/screen/**/*.test.{ts,tsx}'],
          testTimeout: 90_000,
          hookTimeout: 90_000,
          isolate: false,
          fileParallelism: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'package',
          include: ['test/package/**/*.test.ts'],
          // This project runs at low priority, so it needs long timeouts.
          testTimeout: 900_000,
          hookTimeout: 900_000,
          fileParallelism: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'browser',
          include: ['test/browser/chromium/**/*.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 120_000,
          globalSetup: ['test/browser/chromium/install-browser.ts'],
        },
      },
      {
        // These tests share one cluster, which is deployed once.
        extends: true,
        test: {
          name: 'cluster',
          include: ['test/lab/cluster/**/*.test.ts'],
          ...onLab,
        },
      },
      {
        // Further commands on such a cluster. They belong to the long run, because CI has no time for them.
        extends: true,
        test: {name: 'operations', include: ['test/lab/operations/**/*.test.ts'], ...onLab},
      },
      {
        // Tests that assert short times. They belong to the long run, because they need a machine of known speed.
        extends: true,
        test: {name: 'deadlines', include: ['test/lab/deadlines/**/*.test.ts'], ...onLab},
      },
      {
        // Repeated measurements on such a cluster, for `npm run bench -- --failover`.
        extends: true,
        test: {name: 'timing', include: ['test/lab/timing/**/*.test.ts'], ...onLab, testTimeout: 1_800_000},
      },
      {
        // On the same cluster, last and alone: these faults stop it completely, and the checks depend on timing.
        extends: true,
        test: {name: 'chaos', include: ['test/lab/chaos/**/*.test.ts'], ...onLab, testTimeout: 1_800_000},
      },
      {
        // A shard of the long run on such a cluster. It replaces and deletes the controllers.
        extends: true,
        test: {name: 'lifecycle', include: ['test/lab/lifecycle/**/*.test.ts'], ...onLab, testTimeout: 1_200_000},
      },
      {
        // Tests on freshly installed machines.
        extends: true,
        test: {
          name: 'machines',
          include: ['test/lab/machines/**/*.test.ts'],
          ...onLab,
        },
      },
      {
        // Deployments that fail, in a separate lab.
        extends: true,
        test: {name: 'faults', include: ['test/lab/faults/**/*.test.ts'], ...onLab, globalSetup: []},
      },
      {
        extends: true,
        test: {
          name: 'long',
          include: ['test/long/**/*.test.ts'],
          globalSetup: ['test/lab/support/take-down.ts'],
          testTimeout: 1_800_000,
          hookTimeout: 1_800_000,
          fileParallelism: false,
        },
      },
    ],
  },
});
