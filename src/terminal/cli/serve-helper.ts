// `helper NAME`: the privileged helpers of the web services. systemd starts one per connection, with the connection as
// stdin. main.ts bypasses the command-line parser for them, because loading modules takes most of a helper's half
// second of CPU time.

import type {Command} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import {t} from '../../base/text/phrases/command-line.ts';
import type {CliIo} from './io.ts';
import type {Bind} from './options.ts';
import {printFailure} from './print-failure.ts';

/** Each helper imports only what it needs, because it is started for a single request. */
export const helperProcesses: Readonly<Record<string, (args: readonly string[]) => Promise<number>>> = {
  act: async () => (await import('../../portal/helpers/operations/run-act-helper.ts')).runActHelper(),
  peer: async () => (await import('../../controller/peer/run-peer-helper.ts')).runPeerHelper(),
  as: async () => (await import('../../portal/helpers/user/run-as-helper.ts')).runAsHelper(),
  look: async () => (await import('../../portal/helpers/probes/run-look-helper.ts')).runLookHelper(),
  'recover-galera': async () => (await import('../../controller/galera-recovery/run-recovery.ts')).runGaleraRecovery(),
  'watch-galera-stop': async () => (await import('../../controller/galera-recovery/run-stop-watch.ts')).runStopWatch(),
  backup: async (args) => (await import('../../controller/backup/run-backup-helper.ts')).runBackupHelper(args),
  'compare-galera': async () =>
    (await import('../../controller/galera-comparison/run-comparison.ts')).runGaleraComparison(),
  'copy-galera-comparison': async () =>
    (await import('../../controller/galera-comparison/copy-result.ts')).runCopyComparison(),
  'job-mail': async () => (await import('../../portal/alerts/job-mail/run-job-mail.ts')).runJobMail(),
  'hold-brick': async () => (await import('../../controller/bricks/run-brick-helpers.ts')).runHoldBrick(),
  'settle-bricks': async () => (await import('../../controller/bricks/run-brick-helpers.ts')).runSettleBricks(),
  'compare-bricks': async () => (await import('../../controller/bricks/run-brick-helpers.ts')).runCompareBricks(),
  'measure-disks': async (args) => (await import('../../controller/disks/run-measure-disks.ts')).runMeasureDisks(args),
  'repair-bricks': async () => (await import('../../controller/bricks/run-repair-helper.ts')).runRepairBricks(),
  'user-checks': async (args) => (await import('../../controller/user-checks/run-user-checks.ts')).runUserChecks(args),
  'catch-up': async () => (await import('../../controller/catch-up/run-catch-up.ts')).runCatchUp(),
  'galera-peer': async () => (await import('../../controller/galera-recovery/run-recovery-peer.ts')).runRecoveryPeer(),
};

/** Runs a helper directly. Any other command line goes to the full parser, which reports the error. Never throws. */
export async function runProgram(argv: readonly string[], io: CliIo): Promise<number> {
  const [, name = '', ...args] = argv;
  const run = Object.hasOwn(helperProcesses, name) ? helperProcesses[name] : undefined;
  if (run === undefined) return (await import('./program.ts')).runProgram(argv, io);
  return printFailure(run(args), io);
}

export function addHelperCommand(program: Command, bind: Bind): void {
  bind(program.command('helper <name>', {hidden: true}), async (_io, _options, [name = '']) => {
    const run = Object.entries(helperProcesses).find(([one]) => one === name)?.[1];
    if (run !== undefined) return run([]);
    const hint = t('valid values: {names}', {names: Object.keys(helperProcesses).join(', ')});
    throw new HpchaError({code: 'usage', where: 'helper', what: `unknown helper ${name}`, hint});
  });
}
