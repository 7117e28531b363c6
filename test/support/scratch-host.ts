// Runs a shell program of the product in a scratch directory that stands for a host, with stand-ins for its commands.

import {spawnSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {onTestFinished} from 'vitest';

/** The absolute paths in a program's text that are moved below the scratch directory. */
const hostPaths = /(?<![\w}/])\/(etc|var|run|sys|mnt|dev\/nvidiactl)\b/g;

/** `standIns` maps a command to its bash code, which runs in the scratch directory. `sleep` and `sync` do nothing. */
export function scratchHost(standIns: Readonly<Record<string, string>>, files: Readonly<Record<string, string>> = {}) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'hpcha-host-')));
  onTestFinished(() => rmSync(root, {recursive: true}));
  const write = (path: string, text: string, mode = 0o644): void => {
    mkdirSync(dirname(join(root, path)), {recursive: true});
    writeFileSync(join(root, path), text, {mode});
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  for (const [name, code] of Object.entries({sleep: '', sync: '', ...standIns}))
    write(`/bin/${name}`, `#!/bin/bash\ncd '${root}'\n${code}\n`, 0o755);
  return {
    root,
    write,
    read: (path: string): string => readFileSync(join(root, path), 'utf8'),
    run(program: string, ...args: readonly string[]) {
      const shell = program.startsWith('#!/bin/bash') ? 'bash' : 'sh';
      const {status, stdout, stderr} = spawnSync(
        shell,
        ['-c', program.replaceAll(hostPaths, `${root}$&`), shell, ...args],
        // If its input were Node's socket, bash would take it for a remote login and read ~/.bashrc.
        {
          cwd: root,
          encoding: 'utf8',
          stdio: ['ignore', 'pipe', 'pipe'],
          env: {PATH: `${root}/bin:${process.env['PATH'] ?? ''}`},
        },
      );
      return {status, stdout, stderr};
    },
  };
}
