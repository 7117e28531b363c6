// Tells the operator a one-time password of the web services, once, and only when this very run has written it.

import {firstPassword} from '../../actions/web/deploy.ts';
import {newPassword} from '../../actions/web/reset-web-password.ts';
import type {Language} from '../../core/message.ts';
import {foldRunEvent, noProgress, type RunProgress} from '../../core/run-event.ts';
import type {SecretValues} from '../../core/secret.ts';
import type {StartedRun} from '../../operate/start-run.ts';
import {systemClock} from '../../runner/clock.ts';
import {secretNames} from '../../runner/generated-secrets.ts';
import {followJournal} from '../../runner/record/journal.ts';
import {stateDirectory} from '../../runner/record/run-directory.ts';
import {loginText} from '../../text/commands.ts';
import type {CliIo} from '../io.ts';

type Reported = {
  readonly says: 'firstPassword' | 'newPassword';
  /** Whose it is, by the run's target. */
  readonly name: (target: string) => string;
};

const passwords: Readonly<Record<string, Reported>> = {
  [firstPassword]: {
    says: 'firstPassword',
    name: () => 'admin',
  },
  [newPassword]: {
    says: 'newPassword',
    name: (target) => target,
  },
};

/** Empty where there is nothing to tell. A step whose end is not known may have written it: then it is told, with that doubt. */
export function firstPasswordText(progress: RunProgress, once: SecretValues, language: Language): string {
  return Object.entries(passwords)
    .map(([name, {says, name: whose}]) => {
      const password = once.get(name)?.reveal();
      const state = stateOf(progress, name);
      if (password === undefined || (state !== 'changed' && state !== 'unknown')) return '';
      const target = progress.started?.plan.target ?? '';
      return `\n${loginText(language, says)}\n${state === 'changed' ? '' : `${loginText(language, 'doubt')}\n`}    name      ${whose(target)}\n    password  ${password}\n`;
    })
    .join('');
}

function stateOf({started, steps}: RunProgress, secret: string): string | undefined {
  const found = started?.plan.steps.find(({operation}) => secretNames(operation).includes(secret));
  return found === undefined ? undefined : steps[found.id]?.state;
}

// What runs of this console made for one use: told in the plain terminal when the console has closed, never on a screen that is recorded.

export class ShownOnce {
  readonly #runs = new Map<string, SecretValues>();

  note({runId, once}: StartedRun): void {
    if (once.size > 0) this.#runs.set(runId, once);
  }

  /** Writes what there is to tell, by the journals of those runs as they are now. */
  async tell(io: CliIo, language: Language = 'en'): Promise<void> {
    for (const [runId, once] of this.#runs) {
      io.stderr(firstPasswordText(await progressOf(runId, io), once, language));
    }
  }
}

async function progressOf(runId: string, io: CliIo): Promise<RunProgress> {
  let progress: RunProgress = noProgress;
  // Aborted from the start: it yields what is there and does not wait for more.
  for await (const followed of followJournal(stateDirectory(io.env), runId, systemClock, AbortSignal.abort())) {
    if (followed.kind === 'event') progress = foldRunEvent(progress, followed.event);
  }
  return progress;
}
