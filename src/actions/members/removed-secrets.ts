// Takes the cluster's secrets away from the removed hosts, or says how to replace them where that is not possible.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {withVipSshPort} from '../keepalived/vip-ssh-port.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {surveyOf} from '../platform.ts';
import {rotations} from '../rotate/catalogue.ts';
import {deleteSecretsSteps, isOtherHost} from '../uninstall/stages.ts';
import type {MembershipChange} from './change.ts';

function canBeCleaned({snapshot}: MembershipChange, host: HostName): boolean {
  const survey = surveyOf(snapshot, host);
  return survey !== undefined && !isOtherHost(survey, host);
}

export function deleteSecretsOfRemovedHosts(change: MembershipChange): PlanFragment {
  const steps = change.input.removed
    .filter((host) => canBeCleaned(change, host))
    .flatMap((host) => deleteSecretsSteps(host, change.config));
  return stageFragment('members-secrets', t("delete the cluster's secrets on the removed hosts"), steps);
}

export function keptSecretsNotes(change: MembershipChange): readonly Finding[] {
  const {snapshot, target, input, removedController} = change;
  const hosts = input.removed.filter((host) => !canBeCleaned(change, host));
  const includesController = hosts.some((host) => host === removedController);
  const config = withVipSshPort(snapshot, target);
  const commands = [...rotations]
    .filter(([, rotation]) => (includesController || rotation.includesNodes) && rotation.secrets(config).length > 0)
    .map(([name]) => `hpcha-tui rotate ${name}`);
  if (hosts.length === 0 || commands.length === 0) return [];
  const params = {hosts: compressHostlist(hosts), commands: commands.join('; ')};
  return [{code: 'MembersKeepSecrets', level: 'warning', where: 'cluster', params}];
}
