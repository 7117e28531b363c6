// Shows a finding's remedy: a link to the action for operators, or the CLI command for other users.

import type {ReactNode} from 'react';
import {hasRole} from '../api/session.ts';
import {CommandLine} from '../kit/command-line.tsx';
import {useSession} from '../session/use-session.tsx';
import {useSay} from '../words/use-words.tsx';

export function Remedy({remedy}: {readonly remedy: string}): ReactNode {
  const say = useSay();
  const {account} = useSession();
  const action = remedy.split(' ')[0] ?? remedy;
  if (hasRole(account.role, 'operator')) {
    return <a href={`/admin/actions/${encodeURIComponent(action)}`}>{say('finding.plan', {remedy})}</a>;
  }
  return <CommandLine title={say('finding.on-terminal')} command={`hpcha-tui ${remedy}`} />;
}
