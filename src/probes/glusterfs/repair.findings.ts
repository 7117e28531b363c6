// The findings about comparing and repairing the bricks.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const glusterRepairRecords = defineFindings({
  GlusterEntriesUnreadable: withAdvice({
    en: [
      'Entries of {volume} return "Input/output error" or differ between the bricks ({count} found by {observer}).',
      'With all bricks online, hpcha-tui heal-gluster repairs them or prints the command for each.',
    ],
    ko: [
      '{volume}의 항목이 "Input/output error"를 반환하거나 브릭마다 다릅니다({observer}에서 {count}개 발견).',
      '모든 브릭이 온라인일 때 hpcha-tui heal-gluster가 복구하거나 항목별 명령을 알려 줍니다.',
    ],
    rule: {
      en: 'Critical if the automatic repair on a controller found entries that return EIO or have different GFIDs, and could not repair them.',
      ko: '심각: 컨트롤러의 자동 복구가 EIO를 반환하거나 GFID가 서로 다른 항목을 발견했으나 복구하지 못한 경우.',
    },
  }),
  GlusterHealStalled: withAdvice({
    en: [
      'Self-heal of {volume} has stopped making progress although all bricks are connected (entries left: {count}).',
      'Run hpcha-tui heal-gluster to list them.',
    ],
    ko: [
      '모든 브릭이 연결되어 있지만 {volume}의 복구(heal)가 더 이상 진행되지 않습니다(남은 항목: {count}개).',
      'hpcha-tui heal-gluster로 목록을 확인하십시오.',
    ],
    rule: {
      en: 'Warning if all bricks are connected, entries have been pending for thresholds.heal_pending_warning_minutes, and none was healed.',
      ko: '경고: 모든 브릭이 연결된 상태에서 항목이 thresholds.heal_pending_warning_minutes 동안 대기하고 하나도 복구되지 않은 경우.',
    },
  }),
  GlusterVersionsKept: withAdvice({
    en: [
      'Volume repairs replaced file versions and saved them in {path} (versions: {count}).',
      'Review them, then delete them.',
    ],
    ko: ['볼륨 복구 중 교체된 파일 버전을 {path}에 보관했습니다({count}개).', '검토한 뒤 삭제하십시오.'],
    rule: {
      en: 'Info if the directory .hpcha/kept on the volume contains versions that a repair replaced.',
      ko: '정보: 볼륨의 .hpcha/kept 디렉터리에 복구 중 교체된 버전이 있는 경우.',
    },
  }),
  GlusterBrickHeld: withAdvice({
    en: [
      '{host} was not shut down cleanly, so its glusterd waits until the files of {volume} that it may have lost are marked for healing.',
      'It starts automatically. Follow it with journalctl -fu hpcha-gluster-mark on {host}.',
    ],
    ko: [
      '{host}의 비정상 종료로 {volume}에서 손실되었을 수 있는 파일을 자가 복구 대상으로 표시할 때까지 glusterd가 대기합니다.',
      '자동으로 시작됩니다. {host}에서 journalctl -fu hpcha-gluster-mark로 진행 상황을 확인하십시오.',
    ],
    rule: {
      en: 'Warning while a controller marks what its brick may have lost in a power failure.',
      ko: '경고: 컨트롤러가 정전으로 브릭에서 손실되었을 수 있는 항목을 표시하는 동안.',
    },
  }),
  GlusterBricksDiffer: withAdvice({
    en: [
      'The bricks of {volume} have different contents that could not be repaired (entries: {count}).',
      'The list is {path} on {host}. Remove the wrong copies (docs/volume-repair.md), then run systemctl start hpcha-gluster-compare there.',
    ],
    ko: [
      '{volume}의 브릭 간 내용이 다르며 복구하지 못했습니다(항목 {count}개).',
      '목록은 {host}의 {path}에 있습니다. 잘못된 복제본을 제거한 뒤(docs/volume-repair.md) 그 호스트에서 systemctl start hpcha-gluster-compare를 실행하십시오.',
    ],
    rule: {
      en: 'Warning if the last weekly comparison found differences that it could not repair.',
      ko: '경고: 마지막 주간 비교에서 복구할 수 없는 차이를 발견한 경우.',
    },
  }),
  GlusterBricksRepaired: withAdvice({
    en: [
      'The last comparison found and repaired differences between the bricks of {volume} (entries: {count}).',
      'The list is {path} on {host}. Check the disks of the bricks.',
    ],
    ko: [
      '마지막 비교에서 {volume}의 브릭 간 차이를 발견하여 복구했습니다(항목 {count}개).',
      '목록은 {host}의 {path}에 있습니다. 브릭의 디스크를 점검하십시오.',
    ],
    rule: {
      en: 'Info if the last weekly comparison repaired differences.',
      ko: '정보: 마지막 주간 비교에서 차이를 복구한 경우.',
    },
  }),
  GlusterComparisonFailed: withAdvice({
    en: [
      'The comparison of the bricks of {volume} failed on {host}, so they may differ unnoticed.',
      'Read journalctl -u hpcha-gluster-settle -u hpcha-gluster-compare on {host}.',
    ],
    ko: [
      '{host}에서 {volume}의 브릭 비교가 실패하여 차이가 있어도 발견하지 못할 수 있습니다.',
      '{host}에서 journalctl -u hpcha-gluster-settle -u hpcha-gluster-compare를 확인하십시오.',
    ],
    rule: {
      en: 'Warning if the last comparison of the bricks on a controller stopped with an error.',
      ko: '경고: 컨트롤러에서 마지막 브릭 비교가 오류로 중단된 경우.',
    },
  }),
  GlusterRepairNotWorking: withAdvice({
    en: [
      'The automatic repair of {volume} on {host} failed or has not finished a check for 15 minutes.',
      'Read journalctl -u hpcha-gluster-repair on {host}.',
    ],
    ko: [
      '{host}에서 {volume}의 자동 복구가 실패했거나 15분 동안 점검을 마치지 못했습니다.',
      '{host}에서 journalctl -u hpcha-gluster-repair를 확인하십시오.',
    ],
    rule: {
      en: 'Warning if the last three passes of the automatic repair failed, or its report is older than 15 minutes.',
      ko: '경고: 자동 복구의 점검이 세 번 연속 실패했거나 보고서가 15분보다 오래된 경우.',
    },
  }),
});
