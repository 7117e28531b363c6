// Shows a finding's remedy: a link if the portal has the action and the user may run it, and otherwise the command.

import type {ReactNode} from 'react';
import {isSystemCommand, remedyAction, remedyCommand} from '../../../src/base/core/remedy.ts';
import {formOf} from '../../../src/base/text/action-forms.ts';
import {hasRole} from '../api/session.ts';
import type {FindingStatus} from '../api/status.ts';
import {CommandLine} from '../kit/command-line.tsx';
import {useSession} from '../session/use-session.tsx';
import {useTranslate} from '../words/use-words.tsx';

type RemedyProps = Pick<FindingStatus, 'service' | 'where'> & {readonly remedy: string};

export function Remedy({remedy, service, where}: RemedyProps): ReactNode {
  const t = useTranslate();
  const {account} = useSession();
  const request = remedyAction(remedy, service);
  if (request !== undefined && formOf(request.action) !== undefined && hasRole(account.role, 'operator')) {
    const query = new URLSearchParams(Object.entries(request.input).map(([name, value]) => [name, String(value)]));
    return <a href={`/admin/actions/${request.action}?${query}`}>{t('finding.plan', {remedy})}</a>;
  }
  const title = isSystemCommand(remedy) ? t('finding.on-host', {host: where}) : t('finding.on-terminal');
  return <CommandLine title={title} command={remedyCommand(remedy)} />;
}
