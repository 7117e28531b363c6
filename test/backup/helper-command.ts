// The bash code that stands for `hpcha-tui helper backup`. It runs the real helper without loading the command line.

const helper = new URL('../../src/controller/backup/run-backup-helper.ts', import.meta.url);
const code = `process.exitCode = (await import("${helper}")).runBackupHelper(process.argv.slice(3))`;

export const backupHelper = `NODE_COMPILE_CACHE='${import.meta.dirname}/../../.cache/backup-helper' exec '${process.execPath}' --input-type=module -e '${code}' -- "$@"`;
