// Recognizes a refusal that is caused only by failed SSH logins. Its command ends with a connection error.

import {HpchaError} from '../../../base/core/error.ts';
import type {Finding} from '../../../base/core/finding.ts';
import {concat, joinTexts} from '../../../base/core/message.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {t} from '../../../base/text/phrases.ts';

const connectionErrorCodes = ['unreachable', 'auth', 'host-key', 'timeout'] as const;

/** The error (exit code 69) with the reason that SSH gave, if every finding concerns a host whose login failed. */
export function loginErrorOf(findings: readonly Finding[], snapshot: Snapshot): HpchaError | undefined {
  const failed = Object.entries(snapshot.hosts.reach).flatMap(([host, reading]) =>
    reading.kind === 'lost' && connectionErrorCodes.some((code) => code === reading.error.code)
      ? [{host, error: reading.error}]
      : [],
  );
  const [first] = failed;
  const explained = findings.every((finding) => failed.some(({host}) => host === finding.where));
  if (first === undefined || !explained) return undefined;
  const what = failed.map(({host, error}) => concat`${host}: ${error.what}`);
  return new HpchaError({
    code: first.error.code,
    where: failed.map(({host}) => host).join(', '),
    what: failed.length === 1 ? first.error.what : joinTexts([t('cannot be reached'), ...what], '\n'),
    hint: first.error.hint ?? t('restore SSH access to these hosts, then run the command again; nothing was changed'),
  });
}
