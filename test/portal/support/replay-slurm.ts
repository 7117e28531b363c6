// Slurm's commands for tests: they print what a real cluster printed, with the mark of the call, and note how they were called.

import {chmodSync, mkdirSync, writeFileSync} from 'node:fs';
import path from 'node:path';

const fixtures = path.resolve(import.meta.dirname, '../../fixtures/slurm-jobs');

/**
 * Makes the folder with the commands; `calls` in it has a line for each, with who called. Files in it change what they say: a number in
 * `forgotten` leaves squeue's list, words in `private` are PrivateData, `many` lets squeue list a job so many times where it is asked for all.
 */
export function makeSlurmFolder(folder: string): {readonly bin: string; readonly calls: string} {
  mkdirSync(folder, {recursive: true});
  const calls = path.join(folder, 'calls');
  writeFileSync(calls, '');
  chmodSync(calls, 0o666);
  const note = `printf '%s %s %s\\n' "$(id -u)" "\${0##*/}" "$*" >> ${calls}`;
  const show = (name: string): string =>
    `mark=$(printf '%s' "$*" | sed -n 's/.*\\(~[0-9A-Za-z_-]\\{12\\}\\).*/\\1/p')\nsed "s/~mark~/$mark/g" ${fixtures}/${name}.txt`;
  const bobs = `job=$(printf '%s' "$*" | sed -n 's/.*--jobs=\\([0-9_]*\\).*/\\1/p')
if [ "$job" = 77 ]; then ${show('squeue').replaceAll('\n', '; ')} | tail -1 | sed 's/^5/77/;s/alice/bob/;s/^\\([^~]*~[0-9A-Za-z_-]\\{12\\}\\)5~/\\177~/'; exit 0; fi
if [ -n "$job" ]; then ${show('squeue').replaceAll('\n', '; ')} | grep "^$job[~_]" && exit 0; echo 'slurm_load_jobs error: Invalid job id specified' >&2; exit 1; fi`;
  const commands: Readonly<Record<string, string>> = {
    squeue: `case "$*" in *PENDING,RUNNING*) ${show('schedule').replaceAll('\n', '; ')}; exit 0;; *--array*) ${show('statistics').replaceAll('\n', '; ')}; exit 0;; esac\n${bobs}
if [ -e ${folder}/many ]; then case "$*" in *--user=*) ;; *)
  line=$(${show('squeue').replaceAll('\n', '; ')} | head -1); yes "$line" | head -n "$(cat ${folder}/many)"; exit 0;; esac; fi\n${show('squeue')} | grep -v "^$(cat ${folder}/forgotten 2>/dev/null || echo none)~"`,
    sacct: `case "$*" in *StdOut*) echo 'sacct: error: Invalid field requested: "StdOut"' >&2; exit 1;; *--jobs=*) exit 0;; esac\n${show('sacct')}`,
    sinfo: `case "$*" in *GresUsed*) ${show('free-resources').replaceAll('\n', '; ')}; exit 0;; esac\n${show('sinfo')}`,
    sbatch: `cat > ${folder}/script.$(id -u); env > ${folder}/env.$(id -u); echo 4711`,
    scancel: 'echo "scancel: error: Kill job error on job id 5: Access/permission denied" >&2; exit 1',
    // After a failover of the lease, the real command prints the configuration and exits with 1.
    scontrol: `[ "$2" = config ] || exit 0
sed "s/^\\(PrivateData *= \\).*/\\1$(cat ${folder}/private 2>/dev/null || echo none)/" ${fixtures}/config.txt; exit 1`,
  };
  for (const [name, body] of Object.entries(commands)) {
    const file = path.join(folder, name);
    writeFileSync(file, `#!/bin/sh\n${note}\n${body}\n`);
    chmodSync(file, 0o755);
  }
  chmodSync(folder, 0o777);
  return {bin: folder, calls};
}
