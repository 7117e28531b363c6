// `rotate`: replaces secrets in the cluster and in the configuration file together.

import {randomBytes} from 'node:crypto';
import {inputError} from '../../actions/input-validation.ts';
import {rotationNamed} from '../../actions/rotate/catalogue.ts';
import {isGenerated} from '../../actions/rotate/rotation.ts';
import {HpchaError} from '../../base/core/error.ts';
import {type Language, type Text, translate} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {type LoadedConfig, loadConfig} from '../../engine/config/load.ts';
import {replaceSecretsInText} from '../../engine/config/replace-secrets.ts';
import {editableConfig} from './edit-config.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {type Session, withSession} from './run/session.ts';

const passwordBytes = 24;

/**
 * New passwords are written to the file when the plan is confirmed, before any host gets them. A resumed rotation takes
 * them from there.
 */
export async function runRotate(io: CliIo, options: CommandOptions, secret: string): Promise<number> {
  const rotation = rotationNamed(secret);
  const flags = runFlags(options);
  const request = {action: 'rotate', input: {secret}, overrides: flags.overrides};
  const usesConfiguredValues = options['fromConfig'] === true;
  const invocation = {request, options, flags, rolling: false};
  return withSession(io, options, async (session) => {
    const keys = rotation.secrets(session.loaded.config).flatMap((ref) => (isGenerated(ref) ? [] : [ref.secret]));
    if (usesConfiguredValues && keys.length === 0)
      throw inputError('rotate', t('the configuration has no value for "{name}"; omit --from-config', {name: secret}));
    if (usesConfiguredValues || keys.length === 0) return planInSession(session, invocation, runPlan);
    const {loaded, write} = await withNewSecrets(io, session.loaded, keys, languageOf(options, io.env));
    // The session's connections keep the old passwords, which work until the run begins.
    const plan: Session['plan'] = async (asked) => {
      const planned = await session.plan(asked, loaded);
      const isResumed = planned.answer.kind !== 'refusal' && planned.answer.plan.decidedBy['isResumed'] === true;
      return isResumed ? session.plan(asked) : planned;
    };
    return planInSession({...session, loaded, plan}, invocation, (renewed, answer, _invocation, language) =>
      answer.plan.decidedBy['isResumed'] === true
        ? runPlan(session, answer, invocation, language)
        : runPlan(renewed, answer, {...invocation, confirmed: write}, language),
    );
  });
}

/** Rejects with `refused` unless the edit changes exactly the secrets `keys`. It writes nothing until `write` is called. */
async function withNewSecrets(
  io: CliIo,
  current: LoadedConfig,
  keys: readonly string[],
  language: Language,
): Promise<{readonly loaded: LoadedConfig; write(): Promise<void>}> {
  const file = await editableConfig(io, current.path, language);
  const text = replaceSecretsInText(file.text, keys, () => randomBytes(passwordBytes).toString('hex'));
  const loaded = await loadConfig(current.path, io.env, text);
  const changed = [...current.secrets].flatMap(([key, old]) =>
    loaded.secrets.get(key)?.reveal() === old.reveal() ? [] : [key],
  );
  const refusal = (what: Text, hint: Text): HpchaError =>
    new HpchaError({code: 'refused', where: current.path, what, hint});
  const outside = keys.filter((key) => !changed.includes(key)).join(', ');
  if (outside !== '')
    throw refusal(
      t('cannot replace {keys}, because the value comes from the environment or from an expression', {keys: outside}),
      t('set new values yourself, and run the command again with --from-config'),
    );
  const shared = changed.filter((key) => !keys.includes(key)).join(', ');
  if (shared !== '')
    throw refusal(
      t('the new value would also change {keys}, which uses the same variable or anchor', {keys: shared}),
      t('give each of these keys a variable of its own'),
    );
  const write = async (): Promise<void> => {
    await file.write(text);
    const params = {keys: keys.join(', '), path: file.file, before: file.before};
    io.stderr(
      `${translate(t('New values of {keys} are in {path}. The old ones are in {before}.', params), language)}\n`,
    );
  };
  return {loaded, write};
}
