// The findings about units, backups, alerts and what operations leave behind.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';
import {readingValue} from '../../base/core/reading.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {onCluster} from '../conditions.ts';

export const hostUpkeepRecords = defineFindings({
  UnitFailed: {
    en: '{unit} on {host} has failed',
    ko: '{host}의 {unit} 유닛이 실패했습니다',
    rule: {
      en: 'Warning if a managed unit or a mount unit has failed. Info for any other failed unit.',
      ko: '경고: 관리 대상 유닛이나 마운트 유닛이 실패한 경우. 정보: 그 밖의 유닛이 실패한 경우.',
    },
    advice: {
      en: 'Read `journalctl -u UNIT` on the host and fix the cause. `systemctl reset-failed UNIT` clears an old failure.',
      ko: '해당 호스트에서 `journalctl -u UNIT`으로 원인을 찾아 해결하십시오. 지난 실패 기록은 `systemctl reset-failed UNIT`으로 지웁니다.',
    },
  },
  UnitMasked: {
    en: '{unit} on {host} is {state} and cannot start',
    ko: '{host}의 {unit}이(가) {state} 상태라 시작할 수 없습니다',
    rule: {en: 'Warning if a managed unit is masked.', ko: '경고: 관리 대상 유닛이 mask된 경우.'},
    advice: {
      check: {
        en: 'Check with `hpcha-tui journal` whether an operation masked the unit, and finish that operation first. Otherwise run `systemctl unmask UNIT` on the host, with `--runtime` if the unit is masked-runtime.',
        ko: '`hpcha-tui journal`로 운영 작업이 mask한 유닛인지 확인하고, 그렇다면 그 작업을 먼저 마치십시오. 아니면 해당 호스트에서 `systemctl unmask UNIT`을 실행하되, masked-runtime 상태이면 `--runtime`을 붙이십시오.',
      },
      remedy: {
        en: 'To end maintenance, run `hpcha-tui maintenance off HOST`.',
        ko: '유지보수를 끝내려면 `hpcha-tui maintenance off HOST`를 실행하십시오.',
      },
    },
  },
  BackupsOld: withAdvice({
    en: [
      'The latest database backup found is {hours} h old; backups should run nightly.',
      'Check systemctl status hpcha-backup on the controllers.',
    ],
    ko: [
      '확인된 최신 데이터베이스 백업이 {hours}시간 전 것입니다. 백업은 매일 밤 실행되어야 합니다.',
      '컨트롤러에서 systemctl status hpcha-backup을 확인하십시오.',
    ],
    rule: {
      en: 'Warning if nightly backups are configured and the newest one in /var/lib/hpcha/backups on the reachable controllers is more than 50 h old.',
      ko: '경고: 야간 백업이 설정되어 있는데 접속 가능한 컨트롤러의 /var/lib/hpcha/backups에 있는 최신 백업이 50시간보다 오래된 경우.',
    },
  }),
  BackupSnapshotsOld: withAdvice({
    en: [
      'No restic snapshot has finished for {hours} h, so newer files are not backed up.',
      'Run systemctl status hpcha-archive.service hpcha-archive.timer on the controller that holds the VIP. A snapshot may be hanging there, or the timer may be stopped.',
    ],
    ko: [
      '{hours}시간 동안 완료된 restic 스냅샷이 없어 그 이후의 파일은 백업되지 않았습니다.',
      'VIP를 가진 컨트롤러에서 systemctl status hpcha-archive.service hpcha-archive.timer를 실행하십시오. 스냅샷이 멈춰 있거나 타이머가 중지되었을 수 있습니다.',
    ],
    rule: {
      en: 'Warning if snapshots are scheduled, and the last one finished more than 50 h ago, or more than 6 h ago with backup.every: hourly.',
      ko: '경고: 스냅샷이 예약되어 있는데 마지막 스냅샷이 끝난 지 50시간(backup.every: hourly이면 6시간)이 넘은 경우.',
    },
  }),
  BackupIncomplete: withAdvice({
    en: [
      'The last run of {unit} on {host} did not save everything.',
      'Read the reason in journalctl -u {unit} there, remove the cause, and take a new backup.',
    ],
    ko: [
      '{host}에서 마지막으로 실행한 {unit}이(가) 일부를 저장하지 못했습니다.',
      '해당 호스트의 journalctl -u {unit}에서 원인을 확인해 해결한 뒤 다시 백업하십시오.',
    ],
    rule: {
      en: 'Warning if the last dump of a controller skipped or lacks a part, or if the last snapshot failed or lacks a part.',
      ko: '경고: 컨트롤러의 마지막 덤프에서 일부가 빠졌거나, 마지막 스냅샷이 실패했거나 일부가 빠진 경우.',
    },
  }),
  BackupVerifyFailed: withAdvice({
    en: [
      'The last test restore of a backup by {unit} on {host} failed.',
      'Repeat the verification to see the reason. Do not rely on this backup until it passes.',
    ],
    ko: [
      '{host}에서 {unit} 백업의 마지막 시험 복원이 실패했습니다.',
      '검증을 다시 실행해 원인을 확인하십시오. 통과하기 전에는 이 백업에 의존하지 마십시오.',
    ],
    rule: {
      en: "Warning if the last verification of a controller's dump, or the last verification of a snapshot, failed.",
      ko: '경고: 컨트롤러 덤프의 마지막 검증이나 스냅샷의 마지막 검증이 실패한 경우.',
    },
  }),
  HomesNotBackedUp: withAdvice({
    en: [
      'No scheduled backup contains the home directories in {path}.',
      'Set backup.repository, leave backup.at enabled, and run setup. If they are backed up by other means or need no backup, set accept.no_home_backup: true.',
    ],
    ko: [
      '{path}의 홈 디렉터리를 포함하는 예약 백업이 없습니다.',
      'backup.repository를 지정하고 backup.at을 켜 둔 상태에서 setup을 실행하십시오. 다른 방법으로 백업하거나 백업이 필요 없다면 accept.no_home_backup: true로 설정하십시오.',
    ],
    rule: {
      en: 'Warning if hpcha-tui set up the cluster and no snapshots are scheduled, unless accept.no_home_backup is set.',
      ko: '경고: hpcha-tui로 구성한 클러스터에 예약된 스냅샷이 없는 경우. accept.no_home_backup을 설정하면 제외됩니다.',
    },
  }),
  HomesNotInSnapshots: withAdvice({
    en: [
      'The snapshots leave out {path}, which holds home directories.',
      'Set backup: true for it in storage.mounts. If it is backed up by other means or needs no backup, set accept.no_home_backup: true.',
    ],
    ko: [
      '홈 디렉터리가 있는 {path} 파일 시스템이 스냅샷에서 빠져 있습니다.',
      'storage.mounts의 해당 항목에 backup: true를 지정하십시오. 다른 방법으로 백업하거나 백업이 필요 없다면 accept.no_home_backup: true로 설정하십시오.',
    ],
    rule: {
      en: 'Warning if a file system with home directories has backup: false or root_squash, is not mounted on the controllers or contains the repository, unless accept.no_home_backup is set.',
      ko: '경고: 홈 디렉터리가 있는 파일 시스템이 backup: false 또는 root_squash이거나, 컨트롤러에 마운트되지 않거나, 저장소를 포함하는 경우. accept.no_home_backup을 설정하면 제외됩니다.',
    },
  }),
  NoAlertChannel: withAdvice({
    en: [
      'No alert channel is configured, so no failure is reported to an administrator.',
      'Add one to alerts.channels and run setup. If the cluster is monitored by other means, set accept.no_alerts: true.',
    ],
    ko: [
      '알림 채널이 없어 장애가 나도 관리자에게 알림이 가지 않습니다.',
      'alerts.channels에 채널을 추가하고 setup을 실행하십시오. 다른 방법으로 모니터링한다면 accept.no_alerts: true로 설정하십시오.',
    ],
    rule: {
      en: 'Warning if hpcha-tui set up the cluster and no web service sends alerts to a channel or an Alertmanager, unless accept.no_alerts is set.',
      ko: '경고: hpcha-tui로 구성한 클러스터에서 채널이나 Alertmanager로 알림을 보내는 웹 서비스가 없는 경우. accept.no_alerts를 설정하면 제외됩니다.',
    },
  }),
  BackupUnverified: withAdvice({
    en: [
      'No backup by {unit} has had a test restore in the last {days} days.',
      'Verify one now. After an upgrade of hpcha-tui, run setup to enable the weekly verification.',
    ],
    ko: [
      '최근 {days}일 동안 {unit} 백업을 시험 복원한 적이 없습니다.',
      '지금 검증하십시오. hpcha-tui를 업그레이드했다면 setup을 실행해 주간 검증을 활성화하십시오.',
    ],
    rule: {
      en: 'Warning if scheduled backups have existed for more than 50 h, and no controller has verified a dump, or a snapshot, for 9 days.',
      ko: '경고: 예약 백업이 생긴 지 50시간이 넘었는데 9일 동안 어느 컨트롤러도 덤프나 스냅샷을 검증하지 않은 경우.',
    },
  }),
  OperationLockHeld: {
    en: 'An operation holds the cluster lock on {hosts}',
    ko: '운영 작업이 {hosts}에서 클러스터 잠금을 보유 중입니다',
    rule: {en: 'Info if /run/hpcha/op.json exists.', ko: '정보: /run/hpcha/op.json이 있는 경우.'},
    advice: {
      check: {
        en: 'Wait for the operation; `hpcha-tui runs list` shows it.',
        ko: '운영 작업이 끝날 때까지 기다리십시오. `hpcha-tui runs list`로 확인할 수 있습니다.',
      },
      remedy: {
        en: 'If its Runner has died, run `hpcha-tui runs release`.',
        ko: 'Runner가 종료되었다면 `hpcha-tui runs release`를 실행하십시오.',
      },
    },
    // A running operation is not a fault. It is reported so that operators do not mistake its effects for one.
    when: onCluster('host', ({snapshot, config}) => {
      const hosts = config.nodes.controllers
        .map(({hostname}) => hostname)
        .filter((host) => readingValue(readingOf(snapshot, 'host', host))?.locked === true);
      return hosts.length > 0 ? {level: 'info', params: {hosts: hosts.join(', ')}, remedy: 'runs list'} : undefined;
    }),
  },
  RestartPending: {
    en: '{unit} on {host} must be restarted to apply its new configuration',
    ko: '{host}의 {unit}에 새 설정을 적용하려면 재시작해야 합니다',
    rule: {
      en: 'Warning if a marker file in /var/lib/hpcha/pending records a configuration change that needs a restart.',
      ko: '경고: 재시작이 필요한 설정 변경이 /var/lib/hpcha/pending의 표시 파일에 기록된 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui setup` again. It performs the pending restarts in a safe order.',
        ko: '`hpcha-tui setup`을 다시 실행하십시오. 남은 재시작을 안전한 순서로 수행합니다.',
      },
    },
  },
  DrillResidue: {
    en: 'A drill left a fault or a marker on {host}: {what}',
    ko: '{host}에 훈련이 남긴 항목이 있습니다: {what}',
    rule: {
      en: 'Warning if a firewall table, a traffic queue or a marker file that only drills create exists.',
      ko: '경고: 훈련만 만드는 방화벽 테이블, 트래픽 큐 또는 표시 파일이 있는 경우.',
    },
    advice: {
      en: 'If a drill is running, wait for its automatic rollback. Otherwise remove the listed item on the host.',
      ko: '훈련이 실행 중이면 자동 롤백을 기다리십시오. 아니면 해당 호스트에서 표시된 항목을 제거하십시오.',
    },
    incident: {follows: ['host']},
  },
});
