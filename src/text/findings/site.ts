// Sentences about what is a site's own: its settings, files, users and GPUs.

import type {Messages} from '../../core/message.ts';

export const siteMessages: Messages = {
  SettingsByHand: {
    en: '{path} on {hosts} has settings that this program did not write, and they would be lost: {list}. Keep them: hpcha-tui config absorb',
    ko: '{hosts}의 {path}에 이 프로그램이 쓰지 않은 설정이 있으며 진행하면 사라집니다: {list}. 유지하려면: hpcha-tui config absorb',
  },
  SiteFileUnreadable: {
    en: 'The configuration names {path}, which cannot be read ({why}). Put it there, or correct its path.',
    ko: '설정에 적힌 {path}을(를) 읽을 수 없습니다({why}). 파일을 두거나 경로를 고치십시오.',
  },
  SlurmSettingGone: {
    en: 'Slurm {version} would end on {list}: remove them from the configuration.',
    ko: 'Slurm {version}은(는) {list}이(가) 있으면 종료됩니다. 설정에서 빼십시오.',
  },
  SlurmSettingOurs: {
    en: 'The failover rests on settings that slurm.include or slurm.lines would replace: {list}. Remove them there.',
    ko: 'slurm.include 또는 slurm.lines가 페일오버에 필요한 설정을 덮어씁니다: {list}. 그 줄을 빼십시오.',
  },
  GpuDevicesMissing: {
    en: '{nodes}: fewer GPUs are in /dev than gres says, so no job runs there. Install the driver (nvidia-smi has to list them), then run phase 4 again.',
    ko: '{nodes}: /dev의 GPU가 gres보다 적어 작업을 받지 못합니다. 드라이버를 설치하고(nvidia-smi로 확인) 4단계를 다시 실행하십시오.',
  },
  GpuFileKept: {
    en: '{nodes}: gres.conf was written by hand, and stays. Remove it to have it written.',
    ko: '{nodes}: 손으로 쓴 gres.conf를 그대로 둡니다. 자동으로 만들려면 삭제하십시오.',
  },
  GpusNotConfined: {
    en: '{nodes}: without control groups every job can open every GPU. Use Slurm 22.05 or later with slurm.process_tracking: cgroup.',
    ko: '{nodes}: cgroup이 없으면 모든 작업이 모든 GPU를 열 수 있습니다. Slurm 22.05 이상에서 slurm.process_tracking: cgroup을 쓰십시오.',
  },
  UserDiffers: {
    en: '{user} is not the same on all machines ({numbers}): jobs fail there, or files belong to somebody else. Check LDAP or SSSD there, or give the user a uid under users.',
    ko: '{user}의 번호가 서버마다 다릅니다({numbers}). 작업이 실패하거나 파일 소유자가 달라집니다. LDAP·SSSD를 확인하거나 users에 uid를 적으십시오.',
  },
  UserNumbersTaken: {
    en: '{user} is to be {wanted}, and is: {numbers}. Nobody is renumbered: write the numbers that the machines have.',
    ko: '{user}은(는) {wanted}이어야 하는데 실제는 {numbers}입니다. 번호는 바꾸지 않으므로 서버의 번호를 설정에 적으십시오.',
  },
  SlurmNoRebootProgram: {
    en: 'Slurm has no program to reboot nodes with. Set slurm.options.RebootProgram: /usr/sbin/reboot and run phase 4.',
    ko: 'Slurm에 재부팅 프로그램이 없습니다. slurm.options.RebootProgram: /usr/sbin/reboot을 적고 4단계를 실행하십시오.',
  },
  SlurmRebootOfController: {
    en: '{host} is a controller too. Take it out first: hpcha-tui maintenance on {host}',
    ko: '{host}은(는) 컨트롤러이기도 합니다. 먼저 점검 모드로 전환하십시오: hpcha-tui maintenance on {host}',
  },
  AlertsNowhere: {
    en: 'No controller that answers sends alerts. Write alerts.channels, then run phase 6.',
    ko: '응답하는 컨트롤러 중 알림을 보내는 곳이 없습니다. alerts.channels를 적고 6단계를 실행하십시오.',
  },
};
