// Plans `first-contact`, which installs the operator's public key on hosts that do not accept it yet. `setup` and
// `start` run it first.

import {programText} from '../../assets.ts';
import {type Argv, withConstants} from '../../base/core/argv.ts';
import type {Plan, PlanResult, Stage} from '../../base/core/plan.ts';
import type {ProbeId} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ActionContext, InputOf} from '../action.ts';
import {step} from '../step.ts';

export const firstContactNeeds: readonly ProbeId[] = ['reach'];

const stage: Stage = {id: 'first-contact', title: t('authorize the SSH key'), mode: 'parallel'};

/**
 * Runs a script as the login user (named by sudo), because root should not write into another user's home directory.
 */
const asLoginUser = 'user=${SUDO_USER:-root}; exec runuser -u "$user" -- sh -c "$1" sh "$2"';
const home = 'cd "$(getent passwd "$(id -un)" | cut -d: -f6)"';
const hasKey = `${home} && grep -qxF -- "$1" .ssh/authorized_keys`;
/**
 * Keeps the existing content, even if it lacks a final newline. sshd rejects a directory or file that others can write
 * to.
 */
const addKey = withConstants(programText('host/add-key.sh'), {home});

/** Adds one line to the login user's `authorized_keys` on each host, unless it is already there. */
export function planFirstContact({config, input}: ActionContext<InputOf<'first-contact'>>): PlanResult {
  const {key, hosts} = input;
  const argvFor = (script: string): Argv => ['sh', '-c', asLoginUser, 'sh', script, key];
  const plan: Plan = {
    action: 'first-contact',
    title: t('install the SSH key {key} on {hosts}', {key: key.split(' ').at(-1) ?? '', hosts: hosts.join(', ')}),
    danger: 'safe',
    target: config.cluster.name,
    stages: [stage],
    steps: hosts.map((on) =>
      step({
        stage: stage.id,
        on,
        title: t('add the key to authorized_keys'),
        operation: {
          kind: 'exec',
          argv: argvFor(addKey),
          unless: {argv: argvFor(hasKey), expect: {kind: 'exit', codes: [0]}},
        },
      }),
    ),
    mayLose: t('Nothing. One line is added to authorized_keys, and existing keys are kept.'),
    notes: [],
    decidedBy: {hosts: hosts.join(' ')},
  };
  return {kind: 'plan', plan};
}
