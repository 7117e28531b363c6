// Shows a one-time portal password exactly once, and only if this run has set it.

import {portalPasswordPrefix} from '../../../actions/people/portal-users.ts';
import {firstPasswordSecret} from '../../../actions/web/first-administrator.ts';
import {newPasswordSecret} from '../../../actions/web/reset-web-password.ts';
import type {Language} from '../../../base/core/message.ts';
import {newPasswordsPrefix} from '../../../base/core/people.ts';
import {foldRunEvent, noProgress, type RunProgress, type StepProgress} from '../../../base/core/run-progress.ts';
import type {SecretValues} from '../../../base/core/secret.ts';
import {systemClock} from '../../../base/system/clock.ts';
import {loginText} from '../../../base/text/commands.ts';
import type {StartedRun} from '../../../engine/operate/start-run.ts';
import {followJournal} from '../../../engine/runner/record/follow-journal.ts';
import {stateDirectory} from '../../../engine/runner/record/run-directory.ts';
import {secretNames} from '../../../engine/runner/secret-names.ts';
import type {CliIo} from '../io.ts';

type PasswordKind = {
  readonly textId: 'firstPassword' | 'newPassword';
  /** The user name, given the run's target. */
  readonly name: (target: string) => string;
};

const passwords: Readonly<Record<string, PasswordKind>> = {
  [firstPasswordSecret]: {
    textId: 'firstPassword',
    name: () => 'admin',
  },
  [newPasswordSecret]: {
    textId: 'newPassword',
    name: (target) => target,
  },
};

/** Empty if the run set no password. If the step's outcome is unknown, the password is shown with a warning. */
export function firstPasswordText(progress: RunProgress, once: SecretValues, language: Language): string {
  return Object.entries(passwords)
    .map(([name, {textId, name: userName}]) => {
      const password = once.get(name)?.reveal();
      const state = stepUsing(progress, name)?.state;
      if (password === undefined || (state !== 'changed' && state !== 'unknown')) return '';
      const target = progress.started?.plan.target ?? '';
      return `\n${loginText(language, textId)}\n${state === 'changed' ? '' : `${loginText(language, 'doubt')}\n`}    name      ${userName(target)}\n    password  ${password}\n`;
    })
    .concat(newUserTexts(progress, once, language))
    .join('');
}

/** One step has a password for every portal user, and names those whom it has created. */
function newUserTexts(progress: RunProgress, once: SecretValues, language: Language): readonly string[] {
  const first = [...once.keys()].find((name) => name.startsWith(portalPasswordPrefix));
  const saw = first === undefined ? '' : String(stepUsing(progress, first)?.saw ?? '');
  const entries = saw
    .split('\n')
    .flatMap((line) => (line.startsWith(newPasswordsPrefix) ? line.slice(newPasswordsPrefix.length).split(' ') : []))
    .map((name) => `    name      ${name}\n    password  ${once.get(`${portalPasswordPrefix}${name}`)?.reveal()}\n`);
  return entries.length === 0 ? [] : [`\n${loginText(language, 'newPassword')}\n`, ...entries];
}

function stepUsing({started, steps}: RunProgress, secret: string): StepProgress | undefined {
  const found = started?.plan.steps.find(({operation}) => secretNames(operation).includes(secret));
  return found === undefined ? undefined : steps[found.id];
}

// The one-time passwords of a console's runs are printed after the console has closed, because its screen is recorded.

export class OneTimePasswords {
  readonly #runs = new Map<string, SecretValues>();

  remember({runId, once}: StartedRun): void {
    if (once.size > 0) this.#runs.set(runId, once);
  }

  /** Prints the passwords, according to the current state of the run logs. */
  async print(io: CliIo, language: Language = 'en'): Promise<void> {
    for (const [runId, once] of this.#runs) {
      io.stderr(firstPasswordText(await readProgress(runId, io), once, language));
    }
  }
}

async function readProgress(runId: string, io: CliIo): Promise<RunProgress> {
  let progress: RunProgress = noProgress;
  // With a signal that is already aborted, this reads the existing events and does not wait for more.
  for await (const followed of followJournal(stateDirectory(io.env), runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'event') progress = foldRunEvent(progress, followed.event);
  }
  return progress;
}
