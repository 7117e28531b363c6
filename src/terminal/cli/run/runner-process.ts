// The Runner's process. It reads its input from stdin, opens its own connections and executes the plan.

import {HpchaError, toHpchaError} from '../../../base/core/error.ts';
import type {Text} from '../../../base/core/message.ts';
import {unpackPlan} from '../../../base/core/plan-packing.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {systemClock} from '../../../base/system/clock.ts';
import {t} from '../../../base/text/phrases.ts';
import {certificateNames} from '../../../engine/config/portal-names.ts';
import {probeAndPlan} from '../../../engine/operate/plan-action.ts';
import {revisionContents} from '../../../engine/operate/revisions/contents.ts';
import type {RunnerInput} from '../../../engine/operate/runner-input.ts';
import {unpackSecrets} from '../../../engine/operate/runner-input.ts';
import {secretGeneratorFor} from '../../../engine/runner/portal-authority.ts';
import {runRunner} from '../../../engine/runner/runner.ts';
import {openTransport} from '../../../engine/transport/open-transport.ts';
import {checks} from '../../../probes/checks.ts';
import {freshProgram} from '../own-program.ts';
import {drillSupport} from './drill-support.ts';

/** The usual exit codes of a run. The parent may have exited, so the run log records the same result. */
const exitCodes = {done: 0, failed: 1, unknown: 3, cancelled: 130} as const;

/** The hidden command `__runner`. It ignores hang-ups and Ctrl-C, so that a run outlives its console. */
export async function runRunnerProcess(): Promise<number> {
  const termination = new AbortController();
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGPIPE'] as const) process.on(signal, () => undefined);
  process.on('SIGTERM', () =>
    termination.abort(new HpchaError({code: 'cancelled', where: 'runner', what: 'terminated'})),
  );
  const input = unpackSecrets<RunnerInput>(await readStdin());
  const secrets = new Map(input.secrets);
  const answers = new Map(input.answers);
  const transport = openTransport(input.config, {
    secrets,
    ssh: input.ssh,
    askPassword: (prompt) => storedAnswer(prompt, answers),
    ...(input.peers === undefined ? {} : {peers: input.peers}),
    ...(input.login === undefined ? {} : {login: input.login}),
  });
  const {runId, state, planHash, actor, reason, config, source} = input;
  const plan = unpackPlan(input.plan);
  try {
    const result = await runRunner(
      {runId, state, cluster: config.cluster.name, plan, planHash, actor, ...(reason === undefined ? {} : {reason})},
      {
        transport,
        checks,
        secrets,
        clock: systemClock,
        controllers: config.nodes.controllers.map(({hostname}) => hostname),
        replan: (signal) => probeAndPlan(input.request, {config, source, transport, state}, signal),
        revisions: (signal) =>
          revisionContents(
            plan,
            source,
            config.nodes.controllers.map(({hostname}) => transport.connection(hostname)),
            signal,
          ),
        generateSecret: secretGeneratorFor(certificateNames(config)),
        program: () => freshProgram(),
        ...(plan.action === 'drill' ? {drill: await drillSupport(config, transport, state)} : {}),
      },
      termination.signal,
    );
    return exitCodes[result];
  } finally {
    await transport.close();
  }
}

async function storedAnswer(prompt: Text, answers: ReadonlyMap<string, Secret>): Promise<Secret> {
  const answer = answers.get(String(prompt));
  if (answer !== undefined) return answer;
  throw new HpchaError({
    code: 'auth',
    where: 'runner',
    what: t('cannot prompt for input during a run: {question}', {question: prompt}),
    hint: t(
      'set up passwordless access (sudo NOPASSWD, ssh-agent), or run the command again and answer the prompt during planning',
    ),
  });
}

async function readStdin(): Promise<string> {
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  } catch (thrown) {
    throw toHpchaError(thrown, 'runner');
  }
  return Buffer.concat(chunks).toString('utf8');
}
