// Bundles the program into dist/: `node scripts/build.ts`. The console is a separate chunk, so `status` never loads Ink
// or React.

import {rmSync} from 'node:fs';
import {scripts} from '../src/terminal/launch/scripts.ts';
import {buildScript} from './build/build-script.ts';
import {bundle} from './build/bundle.ts';

// `status` runs from the script.
await buildScript(scripts.program);
const result = await bundle({
  entry: 'src/terminal/launch/from-dist.ts',
  name: 'hpcha-tui',
  outdir: 'dist',
  split: true,
  compact: true,
});
// Clear the compile cache (see bin/hpcha-tui), which still holds the chunks of the previous build.
rmSync('dist/compiled', {recursive: true, force: true});
const bytes = Object.values(result.metafile.outputs).reduce((sum, output) => sum + output.bytes, 0);
console.error(
  `dist/hpcha-tui.mjs: ${Object.keys(result.metafile.outputs).length} files, ${Math.round(bytes / 1024)} KiB`,
);
