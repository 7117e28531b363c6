// The `user` operation creates an account and its group. An existing account with a different UID is reported and never
// renumbered.

import {script} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {UserOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import type {OperationKind} from './contract.ts';
import {commandFailed, inspectTimeoutMs, runOrThrow} from './contract.ts';

const probeScript = 'getent passwd "$1"; getent group "$2"; true';

type AccountIds = {readonly uid: number | null; readonly gid: number | null};

export const userKind: OperationKind<UserOperation> = {
  async inspect(user, {inspector}, signal) {
    const current = await readAccountIds(user, inspector, signal);
    assertIdsMatch(user, current, inspector.host);
    if (current.uid !== null && current.gid !== null) return {needed: false};
    const number = user.uid === undefined ? '' : ` uid ${user.uid}`;
    return {needed: true, diff: `user ${user.name}${number} in group ${user.group}\n`};
  },

  async apply(user, context, signal) {
    const current = await readAccountIds(user, context.inspector, signal);
    const system = user.system ? ['--system'] : [];
    if (current.gid === null) {
      const gid = user.gid === undefined ? [] : ['--gid', String(user.gid)];
      await runOrThrow(context, ['groupadd', ...system, ...gid, user.group], signal);
    }
    if (current.uid === null) {
      const uid = user.uid === undefined ? [] : ['--uid', String(user.uid)];
      const account = ['--gid', user.group, '--home-dir', user.home, '--shell', user.shell, '--no-create-home'];
      await runOrThrow(context, ['useradd', ...system, ...uid, ...account, user.name], signal);
    }
    // useradd and groupadd sync the new account files, but not the renames that put them in place.
    await runOrThrow(context, ['sync', '/etc'], signal);
    return {};
  },
};

async function readAccountIds(user: UserOperation, inspector: HostInspector, signal: AbortSignal): Promise<AccountIds> {
  const argv = script('hpcha-user-look', probeScript, user.name, user.group);
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode !== 0) throw commandFailed(inspector.host, argv, output);
  const records = output.stdout.split('\n').map((line) => line.split(':'));
  // A passwd entry has seven fields and a group entry has four. In both, the ID is the third field.
  const uid = records.find((fields) => fields.length === 7 && fields[0] === user.name)?.[2];
  const gid = records.find((fields) => fields.length === 4 && fields[0] === user.group)?.[2];
  return {uid: uid === undefined ? null : Number(uid), gid: gid === undefined ? null : Number(gid)};
}

function assertIdsMatch(user: UserOperation, current: AccountIds, host: string): void {
  const wrongUid = current.uid !== null && user.uid !== undefined && current.uid !== user.uid;
  const wrongGid = current.gid !== null && user.gid !== undefined && current.gid !== user.gid;
  if (!wrongUid && !wrongGid) return;
  const what = t('{user} has UID {uid} and GID {gid}; expected UID {wantedUid} and GID {wantedGid}', {
    user: user.name,
    uid: String(current.uid),
    gid: String(current.gid),
    wantedUid: user.uid ?? 'any',
    wantedGid: user.gid ?? 'any',
  });
  const hint = t('give {user} the same UID and GID on all hosts (usermod -u, groupmod -g, then chown its files)', {
    user: user.name,
  });
  throw new HpchaError({code: 'refused', where: host, what, hint});
}
