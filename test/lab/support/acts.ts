// Runs an action with its confirmation flags, and retries while it is refused only for a temporary reason.

import {expect} from 'vitest';
import type {ActionInput} from '../../../src/base/core/action-form.ts';
import type {SecretValues} from '../../../src/base/core/secret.ts';
import {systemClock} from '../../../src/base/system/clock.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import {probeAndPlan} from '../../../src/engine/operate/plan-action.ts';
import {executePlan} from '../../../src/engine/runner/execute-plan.ts';
import type {ApplyContext} from '../../../src/engine/runner/operations/contract.ts';
import {makePermit} from '../../../src/engine/runner/permit.ts';
import {stateDirectory} from '../../../src/engine/runner/record/run-directory.ts';
import type {HostConnection} from '../../../src/engine/transport/host.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import {checks} from '../../../src/probes/checks.ts';
import {type CliResult, cli} from './cli.ts';
import {untilHolds} from './drills.ts';

/** `target` is the name that confirms a disruptive or destructive action. */
export function act(config: string, target: string, ...words: readonly string[]): Promise<CliResult> {
  const flags = ['--yes', '--confirm', target, '--reason', 'a test on the lab'];
  return cli([...words, '--config', config, ...flags], {timeoutMs: 900_000});
}

/** The temporary reasons: a cooldown, a cluster that changed between planning and locking, or a probe's timeout. */
const again = /held the VIP for| ran \d+ s ago|the cluster changed since the plan was shown|has been hanging for/;

export async function acted(config: string, target: string, ...words: readonly string[]): Promise<CliResult> {
  let result = await act(config, target, ...words);
  const refused = (): boolean => result.exitCode === 77 && again.test(result.stderr);
  await untilHolds(
    words.join(' '),
    async () => {
      if (refused()) result = await act(config, target, ...words);
      return !refused();
    },
    120_000,
  );
  expect(result.exitCode, result.stdout + result.stderr).toBe(0);
  return result;
}

export async function refusedFor(
  config: string,
  target: string,
  words: readonly string[],
  why: readonly RegExp[],
): Promise<void> {
  const {exitCode, stdout, stderr} = await act(config, target, ...words);
  expect(exitCode, stdout + stderr).toBe(77);
  // The evidence above the refusal is skipped, because its heading contains similar words.
  const said = stderr.slice(stderr.indexOf('refused; nothing was changed'));
  for (const each of why) expect(said, stdout).toMatch(each);
}

/**
 * Plans and runs an action in this process, without the lock or a run log. This is quicker, and one case of each action
 * covers the full path. `run` returns the counts as the command's last line prints them.
 */
export async function directActs(path: string) {
  const {config, secrets} = await loadConfig(path, process.env);
  const transport = openTransport(config, {secrets});
  const connection = (host: string) => transport.connection(host);
  const deps = {
    ...{checks, clock: systemClock, secrets, permit: makePermit('test', 'hash'), connection},
    reader: (host: string) => connection(host).reader,
    inspector: (host: string) => connection(host).inspector,
    emit: () => undefined,
    stopRequested: () => null,
    lock: {untilConfirmed: async () => undefined, isTaken: async () => false},
  };
  return {
    close: () => transport.close(),
    async run(action: string, input: ActionInput): Promise<string> {
      const signal = AbortSignal.timeout(120_000);
      const answer = await probeAndPlan(
        {action, input, overrides: []},
        {config, transport, state: stateDirectory(process.env)},
        signal,
      );
      if (answer.kind !== 'plan') throw new Error(JSON.stringify(answer));
      const {counts, bad} = await executePlan(answer.plan, deps, signal);
      return [
        `${counts.changed} changed, ${counts.unchanged} unchanged, ${counts.failed} failed`,
        ...bad.map(({saw}) => saw),
      ].join('\n');
    },
  };
}

/** The context for applying one operation to that host. */
export function applyContext(
  {inspector, writer}: HostConnection,
  secrets: SecretValues,
  progress: (line: string) => void = () => undefined,
): ApplyContext {
  const permit = makePermit('test', 'hash');
  return {inspector, writer, secrets, permit, timeoutMs: 240_000, progress: (line) => progress(String(line))};
}
