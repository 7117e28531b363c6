// Korean for the automatic recovery of Galera.

import {definePhrases} from '../../core/message.ts';

export const galeraRecoveryTexts = definePhrases(() => ({
  'MariaDB on {hosts} has just started and may still find a Primary component':
    '{hosts}의 MariaDB가 방금 시작되어 아직 Primary 컴포넌트를 찾을 수 있음',
  'wait for the start of MariaDB on {hosts}': '{hosts}의 MariaDB 시작 대기',
  'wait until the start succeeds, fails or is overdue': '시작이 성공, 실패하거나 제한 시간을 넘길 때까지 대기',
  'the recovery state of {host} could not be read': '{host}의 복구 상태를 읽을 수 없음',
  'an upgrade or a restore is not finished on {host}': '{host}에서 업그레이드 또는 복원이 끝나지 않음',
  '{operator} has just run bootstrap-galera': '{operator}이(가) 방금 bootstrap-galera를 실행함',
  'run {run} failed less than {seconds} s ago': '실행 {run}이(가) 실패한 지 {seconds}초가 지나지 않음',
  'record what the automatic recovery is about to do': '자동 복구가 수행할 작업 기록',
  'keep the automatic recovery from starting mariadb': '자동 복구가 mariadb를 시작하지 않도록 설정',
  'set up the automatic recovery of Galera': 'Galera 자동 복구 설정',
  'write the settings and units of the automatic recovery': '자동 복구의 설정과 유닛 작성',
  'restart {unit} if its files have changed': '변경 시 {unit} 재시작',
}));
