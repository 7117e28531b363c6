// The session of a command that changes the cluster: its configuration, its connections and the passwords entered.

import {translate} from '../../../base/core/message.ts';
import type {Secret} from '../../../base/core/secret.ts';
import {t} from '../../../base/text/phrases.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {type LoadedConfig, loadConfig} from '../../../engine/config/load.ts';
import {type ActionRequest, type PlannedAction, probeAndPlanWithSnapshot} from '../../../engine/operate/plan-action.ts';
import {type LockHolder, lockHolders, readLocks} from '../../../engine/runner/lock/read-locks.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import type {Transport} from '../../../engine/transport/host.ts';
import {openTransport, type PasswordLogin, type TransportOptions} from '../../../engine/transport/open-transport.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {printWarnings} from '../loaded-config.ts';
import {type CommandOptions, oneConfig} from '../options.ts';
import {sudoAnswer} from '../sudo-answer.ts';

export type Session = {
  readonly io: CliIo;
  readonly loaded: LoadedConfig;
  readonly transport: Transport;
  /** The passwords entered so far, by prompt. The Runner receives them through its pipe. */
  readonly answers: ReadonlyMap<string, Secret>;
  readonly login?: PasswordLogin;
  /** Collects fresh evidence and plans the action. It also checks who holds the cluster lock. `applied` becomes the revision. */
  plan(
    request: ActionRequest,
    applied?: LoadedConfig,
  ): Promise<PlannedAction & {readonly holders: readonly LockHolder[]}>;
};

/** What an earlier session of the same command has established. */
export type SessionPresets = Pick<TransportOptions, 'login' | 'hostKey'> & {readonly loaded?: LoadedConfig};

/** Opens a session, passes it to `use`, and always closes its connections afterwards. */
export async function withSession<T>(
  io: CliIo,
  options: Pick<CommandOptions, 'config' | 'lang'>,
  use: (session: Session) => Promise<T>,
  {loaded: before, ...first}: SessionPresets = {},
): Promise<T> {
  const loaded = before ?? (await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env));
  if (before === undefined) printWarnings(io, loaded.warnings, languageOf(options, io.env));
  const answerSudo = sudoAnswer(io, languageOf(options, io.env), loaded, first.login?.password);
  const answers = new Map<string, Secret>();
  const transport = openTransport(loaded.config, {
    secrets: loaded.secrets,
    signal: io.signal,
    ...first,
    askPassword: async (prompt, isFirstTry) => {
      const answer = await answerSudo(prompt, isFirstTry);
      answers.set(String(prompt), answer);
      return answer;
    },
  });
  const controllers = loaded.config.nodes.controllers.map(({hostname}) => transport.connection(hostname).inspector);
  const progress = (done: number, total: number): void => {
    if (done % Math.ceil(total / 10) === 0)
      io.stderr(`${translate(t('checked {done} of {total} nodes', {done, total}), languageOf(options, io.env))}\n`);
  };
  const plan = async (request: ActionRequest, {source} = loaded) => {
    const [planned, locks] = await Promise.all([
      probeAndPlanWithSnapshot(
        request,
        {
          config: loaded.config,
          source,
          transport,
          state: stateDirectory(io.env),
          progress,
          shellVariables: loaded.shellVariables,
        },
        io.signal,
      ),
      readLocks(controllers, io.signal),
    ]);
    return {...planned, holders: lockHolders(locks)};
  };
  try {
    return await use({
      io,
      loaded,
      transport,
      answers,
      plan,
      ...(first.login === undefined ? {} : {login: first.login}),
    });
  } finally {
    await transport.close();
  }
}
