// Test projects: pure and component tests, screens in a pty, pages in a browser, and real controllers in labs.

import {defineConfig, type Plugin} from 'vitest/config';
import {standIns} from './scripts/build/quick-drawing.ts';

/** Ink puts frames together as it does in the program that ships, which also takes a third of the time. */
const inkAsShipped: Plugin = {
  name: 'ink-as-shipped',
  enforce: 'pre',
  resolveId: (path, importer) =>
    path === './output.js' && importer?.endsWith('/ink/build/renderer.js')
      ? importer.replace('renderer', 'rows')
      : null,
  load: (path) => (path.endsWith('/ink/build/rows.js') ? standIns['./output.js'] : null),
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
    setupFiles: ['test/support/phrases-as-english.ts'],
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
            'test/web-ui/browser/**',
            'node_modules/**',
          ],
          testTimeout: 60_000,
          // Modules are read once a worker instead of once a file: two thirds of the time. No test may leave a change in one.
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
          testTimeout: 300_000,
          hookTimeout: 300_000,
          fileParallelism: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'browser',
          include: ['test/web-ui/browser/**/*.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 120_000,
          fileParallelism: false,
        },
      },
      {
        // All on one cluster, deployed once.
        extends: true,
        test: {
          name: 'cluster',
          include: ['test/lab/cluster/**/*.test.ts'],
          ...onLab,
        },
      },
      {
        // On the same cluster: what has to happen within a moment. `npm test` runs nothing beside these.
        extends: true,
        test: {name: 'deadlines', include: ['test/lab/deadlines/**/*.test.ts'], ...onLab},
      },
      {
        // On bare machines.
        extends: true,
        test: {
          name: 'machines',
          include: ['test/lab/machines/**/*.test.ts'],
          ...onLab,
        },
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
