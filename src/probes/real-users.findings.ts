// The findings about what happens to real users. src/engine/monitor/user-checks/real-users.ts raises them.

import {defineFindings} from '../base/core/finding-record.ts';

const byShare = {
  en: 'Critical if this affects more than 20 % of the active users.',
  ko: '심각: 활성 사용자의 20%를 넘는 수가 영향을 받는 경우.',
};

export const realUserRecords = defineFindings({
  UserAccountUnusable: {
    en: 'The account of {users} does not work on {hosts}: {problem}.{clues}',
    ko: '{hosts}에서 {users}의 계정을 사용할 수 없습니다: {problem}.{clues}',
    rule: {
      en: `Warning if a configured or active user is unknown or has other IDs on a host, has expired, or has an unusable shell or home. ${byShare.en}`,
      ko: `경고: 설정된 사용자나 활성 사용자를 어떤 호스트가 알지 못하거나 ID가 다른 경우, 계정이 만료된 경우, 셸이나 홈을 사용할 수 없는 경우. ${byShare.ko}`,
    },
    advice: {
      en: 'Compare `getent passwd USER` and `chage -l USER` between the hosts. For a user of a directory, check SSSD on that host. If the person has left, disable the user.',
      ko: '호스트별로 `getent passwd USER`와 `chage -l USER`를 비교하십시오. 디렉터리 사용자라면 해당 호스트의 SSSD를 확인하십시오. 떠난 사람이라면 사용자를 비활성화하십시오.',
    },
    incident: {impairs: 'run'},
  },
  UserHasNoAssociation: {
    en: 'Slurm has no association for {users}, and rejects their jobs ({detail}).{clues}',
    ko: 'Slurm에 {users}의 association이 없어 작업이 거부됩니다({detail}).{clues}',
    rule: {
      en: `Warning if associations are enforced, and slurmctld has none for the name and UID of a configured or active user. ${byShare.en}`,
      ko: `경고: association이 강제되는데 설정된 사용자나 활성 사용자의 이름과 UID에 대한 association이 slurmctld에 없는 경우. ${byShare.ko}`,
    },
    advice: {
      en: 'Add the user to an account under `slurm.accounts`. If `sacctmgr show assoc` already lists the user, run `scontrol reconfigure`.',
      ko: '`slurm.accounts`의 어카운트에 사용자를 추가하십시오. `sacctmgr show assoc`에 이미 있다면 `scontrol reconfigure`를 실행하십시오.',
    },
    incident: {impairs: 'submit'},
  },
  UserJobsRejected: {
    en: 'Slurm rejects even a job without options from {users}, but not from the probe user: "{detail}".{clues}',
    ko: 'Slurm이 프로브 사용자의 작업은 받지만 {users}의 작업은 옵션이 없어도 거부합니다: "{detail}".{clues}',
    rule: {
      en: `Warning if a real submission was rejected, and a test job without options gets the same message for a user who has no job in the queue. ${byShare.en}`,
      ko: `경고: 실제 제출이 거부되었고, 큐에 작업이 없는 사용자의 옵션 없는 시험 작업도 같은 메시지로 거부되는 경우. ${byShare.ko}`,
    },
    advice: {
      en: "Check the user's default account, QOS and limits with `sacctmgr show assoc user=USER`, the default partition's access lists, and job_submit.lua.",
      ko: '`sacctmgr show assoc user=USER`로 기본 어카운트, QOS, 제한을 확인하고 기본 파티션의 접근 목록과 job_submit.lua를 확인하십시오.',
    },
    incident: {impairs: 'submit'},
  },
  UserJobsFailAtStart: {
    en: 'Jobs of {users} fail within seconds on {hosts}, and none has worked there since: {detail}.{clues}',
    ko: '{hosts}에서 {users}의 작업이 몇 초 안에 실패하며 그 뒤로 성공한 작업이 없습니다: {detail}.{clues}',
    rule: {
      en: 'Warning if at least three jobs in a row fail within 10 s with the same exit code on a node or in a partition, and either three users are affected or the same script works on other nodes meanwhile.',
      ko: '경고: 한 노드나 파티션에서 작업 세 개 이상이 연속으로 10초 안에 같은 종료 코드로 실패하고, 사용자 세 명 이상이 영향을 받거나 같은 스크립트가 그동안 다른 노드에서는 동작하는 경우.',
    },
    advice: {
      en: 'Read the output file of that job, which `scontrol show job ID` names. Drain a faulty node, because it attracts all waiting jobs.',
      ko: '`scontrol show job ID`에 나오는 해당 작업의 출력 파일을 확인하십시오. 문제가 있는 노드는 대기 작업을 모두 끌어가므로 드레인하십시오.',
    },
    incident: {impairs: 'run'},
  },
  UserJobsNeverStart: {
    en: 'Jobs of {users} wait beside idle nodes for a reason that will not pass: {detail}.{clues}',
    ko: '유휴 노드가 있는데도 {users}의 작업이 해소되지 않을 이유로 대기 중입니다: {detail}.{clues}',
    rule: {
      en: 'Warning if Slurm has held a job after a failure, if a limit stops a job of one core while nothing runs that counts against it, or if the jobs of several users exceed the same limit.',
      ko: '경고: Slurm이 실패 후 작업을 보류한 경우, 제한에 포함되는 실행 중 작업이 없는데도 코어 하나짜리 작업이 제한에 걸린 경우, 또는 여러 사용자의 작업이 같은 제한을 넘는 경우.',
    },
    advice: {
      en: 'Compare `scontrol show job ID` with the limit that its reason names. Correct the limit, or release or cancel the jobs.',
      ko: '`scontrol show job ID`의 요청량을 대기 이유에 나온 제한과 비교하십시오. 제한을 수정하거나 작업의 보류를 해제하거나 취소하십시오.',
    },
    incident: {impairs: 'run'},
  },
  UserLoginsRefused: {
    en: 'sshd on {hosts} refuses {users} after authentication: "{detail}".{clues}',
    ko: '{hosts}의 sshd가 인증을 마친 {users}의 로그인을 거부합니다: "{detail}".{clues}',
    rule: {
      en: `Warning if PAM has refused two logins of configured or active users for the same reason within 15 minutes, and they have not logged in there since. ${byShare.en}`,
      ko: `경고: 15분 안에 PAM이 설정된 사용자나 활성 사용자의 로그인을 같은 이유로 두 번 거부했고 그 뒤로 로그인에 성공하지 못한 경우. ${byShare.ko}`,
    },
    advice: {
      en: 'Read `journalctl -t sshd` on that host, and check the PAM module that the message names.',
      ko: '해당 호스트에서 `journalctl -t sshd`를 읽고 메시지에 나온 PAM 모듈을 확인하십시오.',
    },
    incident: {impairs: 'login'},
  },
});
