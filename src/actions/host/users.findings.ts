// The refusals and notices about changes to users and groups.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const userRecords = defineFindings({
  UsersLeaveGroup: notice({
    en: [
      'These users will be removed from the group {group} on {hosts}: {users}. Their open sessions and running jobs keep the group until they finish.',
      "To keep a membership, add the group to the user's entry under users.",
    ],
    ko: [
      '{hosts}에서 다음 사용자를 {group} 그룹에서 제거합니다: {users}. 열려 있는 세션과 실행 중인 작업은 끝날 때까지 이 그룹을 유지합니다.',
      '소속을 유지하려면 users의 해당 사용자 항목에 이 그룹을 추가하십시오.',
    ],
  }),
  UsersLeaveSlurmAccount: notice({
    en: [
      'These users will be removed from the Slurm account {account}: {users}. A user who still has jobs in it is removed by the first setup after they have finished.',
      "To keep a user, add the name to the account's users under slurm.accounts.",
    ],
    ko: [
      'Slurm 어카운트 {account}에서 다음 사용자를 제거합니다: {users}. 이 어카운트에 작업이 남아 있는 사용자는 작업이 끝난 뒤 처음 실행하는 setup에서 제거됩니다.',
      '사용자를 유지하려면 slurm.accounts에서 해당 어카운트의 users에 이름을 추가하십시오.',
    ],
  }),
  UsersDropped: refusal({
    en: [
      'The cluster has these users, which the configuration file lacks: {users}. Deleting an entry does not end the access. The file may also be an older copy.',
      'Use the newest file, or restore the entries and run hpcha-tui user remove NAME.',
    ],
    ko: [
      '클러스터에 있는 다음 사용자가 설정 파일에는 없습니다: {users}. 항목을 지워도 접근 권한은 없어지지 않습니다. 파일이 이전 사본일 수도 있습니다.',
      '최신 파일을 사용하거나, 항목을 되살린 뒤 hpcha-tui user remove NAME을 실행하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The accounts stay on the hosts, and hpcha-tui no longer manages them. Their users may still log in.',
        ko: '계정은 호스트에 남고 hpcha-tui는 더 이상 관리하지 않습니다. 해당 사용자가 계속 로그인할 수 있습니다.',
      },
    },
  }),
  UserIsNeeded: refusal({
    en: [
      'The user {user} cannot be disabled, because it is a system account or the account that hpcha-tui logs in as.',
      'Delete state from its entry, or first set ssh.user to another account.',
    ],
    ko: [
      '사용자 {user}은(는) 시스템 계정이거나 hpcha-tui가 로그인에 쓰는 계정이므로 비활성화할 수 없습니다.',
      '항목에서 state를 지우거나, 먼저 ssh.user를 다른 계정으로 바꾸십시오.',
    ],
  }),
  UserNumberInUse: refusal({
    en: [
      'The user {user} cannot get the UID {uid}, because {holder} has it on {hosts}.',
      'Choose another UID, with --uid or under users.',
    ],
    ko: [
      '{hosts}에서 {holder}이(가) UID {uid}을(를) 쓰고 있으므로 사용자 {user}에게 이 UID를 줄 수 없습니다.',
      '--uid 또는 users에서 다른 UID를 지정하십시오.',
    ],
  }),
  GroupNumberTaken: refusal({
    en: [
      'The group {group} is configured with the GID {wanted}, but the hosts have: {numbers}. Existing groups are never renumbered, because their files would keep the old GID.',
      'Correct the entry under groups, or change the group with groupmod on those hosts.',
    ],
    ko: [
      '{group} 그룹의 GID는 {wanted}(으)로 설정되어 있지만 호스트의 값은 다음과 같습니다: {numbers}. 파일에 이전 GID가 남으므로 기존 그룹의 GID는 바꾸지 않습니다.',
      'groups의 항목을 수정하거나 해당 호스트에서 groupmod로 그룹을 변경하십시오.',
    ],
  }),
  UserHomeElsewhere: notice({
    en: [
      'On {hosts}, the home directories of these users are not in {homes}: {users}. Their accounts are left unchanged, because setup moves no files.',
      'Copy their files to {homes} and run usermod --home on those hosts, or correct storage.homes.',
    ],
    ko: [
      '{hosts}에서 다음 사용자의 홈 디렉터리가 {homes}에 있지 않습니다: {users}. setup은 파일을 옮기지 않으므로 계정을 그대로 둡니다.',
      '파일을 {homes}에 복사하고 해당 호스트에서 usermod --home을 실행하거나 storage.homes를 수정하십시오.',
    ],
  }),
});
