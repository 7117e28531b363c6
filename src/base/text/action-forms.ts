// The forms of all actions. The console's menu, its `:` line, the command line and the remedies of findings are
// generated from them. To add an action, describe it in forms/, register its planner in src/actions/registry.ts, and
// give it a group and examples in src/base/text/help.

import type {ActionForm} from '../core/action-form.ts';
import {backupForms} from './forms/backup.ts';
import {clusterForms} from './forms/cluster.ts';
import {galeraForms} from './forms/galera.ts';
import {glusterForms} from './forms/gluster.ts';
import {roleForms} from './forms/role.ts';
import {siteForms} from './forms/site.ts';
import {vipForms} from './forms/vip.ts';
import {webForms} from './forms/web.ts';

export const forms = [
  ...clusterForms,
  ...galeraForms,
  ...vipForms,
  ...roleForms,
  ...glusterForms,
  ...siteForms,
  ...backupForms,
  ...webForms,
] as const;

export type ActionId = (typeof forms)[number]['id'];

export function formOf(id: string): ActionForm | undefined {
  return forms.find((form) => form.id === id);
}
