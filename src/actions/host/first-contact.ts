// First contact: brings the public key of whoever runs this to machines that take no key of theirs yet. Part of `setup` and `start`.

import {programText} from '../../assets.ts';
import {type Argv, withConstants} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {Plan, PlanResult, Stage} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {ProbeId} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {step} from '../step.ts';

export type FirstContactInput = {
  /** One line of an authorized_keys file. */
  readonly key: string;
  readonly hosts: readonly HostName[];
};

export const firstContactNeeds: readonly ProbeId[] = ['reach'];

const stage: Stage = {id: 'first-contact', title: t('authorize the SSH key'), mode: 'parallel'};

/** As the account that logged in (sudo names it), in its own home: a folder of somebody else's is nothing for root to write in. */
const asLogin = 'user=${SUDO_USER:-root}; exec runuser -u "$user" -- sh -c "$1" sh "$2"';
const home = 'cd "$(getent passwd "$(id -un)" | cut -d: -f6)"';
const there = `${home} && grep -qxF -- "$1" .ssh/authorized_keys`;
/** What stands in the file stays, also where its last line has no end. sshd refuses a folder or file that others can write. */
const add = withConstants(programText('host/add-key.sh'), {home});

/** One line in `authorized_keys` of the login account on each host; where it stands already nothing is done. */
export function planFirstContact({config, input}: ActionContext<FirstContactInput>): PlanResult {
  const {key, hosts} = input;
  const words = (script: string): Argv => ['sh', '-c', asLogin, 'sh', script, key];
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
        operation: {kind: 'exec', argv: words(add), unless: {argv: words(there), expect: {kind: 'exit', codes: [0]}}},
      }),
    ),
    mayLose: t('Nothing. One line is added to authorized_keys, and existing keys are kept.'),
    notes: [],
    decidedBy: {hosts: hosts.join(' ')},
  };
  return {kind: 'plan', plan};
}

/** The input as it travels: names with blanks between them. */
export function readFirstContact({key, hosts}: Readonly<Record<string, unknown>>): FirstContactInput {
  // It becomes a line of a file that decides who may log in: one line, one key, no options before it.
  if (typeof key === 'string' && typeof hosts === 'string' && /^(ssh|ecdsa|sk)-[\w@.-]+ [\w+/=]+ [^\s]+$/.test(key))
    return {key, hosts: hosts.split(' ')};
  throw new HpchaError({
    code: 'usage',
    where: 'first-contact',
    what: t('a valid public key and a list of hosts are required'),
  });
}
