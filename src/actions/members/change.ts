// The input of the `node` action.

import type {ActionInput} from '../../core/action-form.ts';
import type {HostName} from '../../core/service.ts';
import {expandHosts} from '../../core/slurm-conf.ts';
import type {ActionContext} from '../action.ts';

/** `comes` are in the configuration and bare. `goes` are in it too, but for a dead one whose entry has become that of its successor. */
export type MembersInput = {readonly comes: readonly HostName[]; readonly goes: readonly HostName[]};

export type Context = ActionContext<MembersInput>;

export function readMembers({comes = '', goes = ''}: ActionInput): MembersInput {
  return {comes: expandHosts(String(comes)), goes: expandHosts(String(goes))};
}
