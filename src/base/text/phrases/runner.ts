// The Korean translations for the phrases of the Runner, its drills and src/base/core.

import {definePhrases} from '../../core/message-catalogue.ts';

export const runnerPhrases = definePhrases(() => ({
  'the cluster status could not be read': '클러스터 상태를 읽지 못했습니다',
  'this version of hpcha-tui has no such check': '이 버전의 hpcha-tui에는 없는 점검 항목입니다',
  'cannot read the time of the last drill': '마지막 장애 훈련 시각을 읽을 수 없습니다',
  'cannot read this drill report': '장애 훈련 보고서를 읽을 수 없습니다',
  'the secret {name} differs between the controllers, so the value in use is unknown':
    '비밀 값 {name}이(가) 컨트롤러마다 달라 사용 중인 값을 알 수 없습니다',
  'keep {path} on the controller whose service works, delete it on the others, then run the command again':
    '서비스가 동작하는 컨트롤러의 {path}만 남기고 나머지에서는 삭제한 뒤 명령을 다시 실행하십시오',
  'CLUSTER NODES of the Redis instance on port {port} lists no usable node at {address}':
    '{port} 포트 Redis의 CLUSTER NODES에 사용할 수 있는 {address} 노드가 없습니다',
  '{path} exists but is not a directory': '{path}이(가) 있지만 디렉터리가 아닙니다',
  'cannot inspect {path}: {why}': '{path}을(를) 확인할 수 없습니다: {why}',
  'the mount point {path} is not empty; mounting there would hide {files}':
    '마운트 지점 {path}이(가) 비어 있지 않아, 마운트하면 다음 파일이 가려집니다: {files}',
  'move these files elsewhere on {host}, or choose another mount point':
    '{host}에서 파일을 옮기거나 다른 마운트 지점을 지정하십시오',
  '{path} resolves to {real} through a symbolic link, so systemd cannot mount it at boot':
    '{path}은(는) 심볼릭 링크를 거쳐 {real}을(를) 가리키므로 부팅할 때 systemd가 마운트할 수 없습니다',
  'use {path} as the mount point': '마운트 지점으로 {path}을(를) 사용하십시오',
  '{found} is mounted on {path}; expected {wanted}': '{path}에 {wanted} 대신 {found}이(가) 마운트되어 있습니다',
  'if that mount is no longer needed, run on {host}: umount {path}':
    '이 마운트가 필요 없으면 {host}에서 해제하십시오: umount {path}',
  'the file to edit, {name}, does not exist': '수정할 파일 {name}이(가) 없습니다',
  'no line of {path} matches {pattern}': '{path}에 일치하는 줄이 없습니다: {pattern}',
  'the command on {host} was interrupted by a reboot or by systemctl stop; last output: {what}':
    '{host}의 명령이 재부팅이나 systemctl stop으로 중단되었습니다. 마지막 출력: {what}',
  'still running after {seconds} s as unit {unit}: {what}':
    '{seconds}초가 지났지만 {unit} 유닛으로 아직 실행 중입니다: {what}',
  'wait for the unit to finish, then run the command again': '유닛이 끝난 뒤 명령을 다시 실행하십시오',
  '"{name}" is not a package name': '패키지 이름이 아닙니다: {name}',
  'build the executable with npm run package, then run the command again':
    'npm run package로 실행 파일을 빌드한 뒤 명령을 다시 실행하십시오',
  'cannot read the state of {unit} with systemctl: {why}': 'systemctl로 {unit}의 상태를 확인할 수 없습니다: {why}',
  '{user} has UID {uid} and GID {gid}; expected UID {wantedUid} and GID {wantedGid}':
    '{user}의 UID/GID가 {uid}/{gid}입니다. 필요한 값은 {wantedUid}/{wantedGid}입니다',
  'give {user} the same UID and GID on all hosts (usermod -u, groupmod -g, then chown its files)':
    '모든 서버에서 {user}의 UID와 GID를 맞추십시오(usermod -u, groupmod -g, 파일은 chown)',
  'cannot store run logs, because neither XDG_STATE_HOME nor HOME is set to an absolute path':
    'XDG_STATE_HOME과 HOME 중 어느 것도 절대 경로로 설정되어 있지 않아 실행 로그를 저장할 수 없습니다',
  'more than one run ID starts with {given}: {runs}': '{given}(으)로 시작하는 실행 ID가 여러 개입니다: {runs}',
  'a run log is stored on the host where the run was started': '실행 로그는 실행을 시작한 서버에 저장됩니다',
  'the Runner did not start: {why}': '실행 프로세스를 시작하지 못했습니다: {why}',
  'cancel the run on the host that started it: {command}': '실행을 시작한 서버에서 중단하십시오: {command}',
  'no other controller can be queried for the Redis master': 'Redis 마스터를 조회할 다른 컨트롤러가 없습니다',
  'Sentinel reports {address} as the master, which is not a Redis controller':
    '센티널이 Redis 컨트롤러가 아닌 {address}을(를) 마스터로 보고합니다',
  'to retry only these nodes: hpcha-tui setup --nodes {nodes}': '이 노드만 다시 실행: hpcha-tui setup --nodes {nodes}',
  'not a valid audit log entry': '올바른 감사 로그 항목이 아닙니다',
  'the entry of run {run} was modified after it was written': '실행 {run}의 항목이 기록된 뒤에 변경되었습니다',
  'an entry before run {run} was removed or replaced': '실행 {run} 앞의 항목이 삭제되었거나 교체되었습니다',
  'an entry from before run {run} is missing or was rewritten; the audit log of {other} still has its hash':
    '실행 {run} 이전의 항목이 삭제되었거나 변조되었습니다. {other}의 감사 로그에는 그 해시가 남아 있습니다',
  'stopped before the next step: {why}': '다음 스텝을 시작하기 전에 중단됨: {why}',
  'steps: {changed} changed, {unchanged} unchanged, {skipped} not started':
    '스텝: 변경 {changed}개, 변경 없음 {unchanged}개, 시작 안 함 {skipped}개',
  'the observer was not started': '관측 프로세스가 시작되지 않음',
  'unfinished stages: {titles}': '완료되지 않은 묶음: {titles}',
  'and {count} later stages': '그 뒤의 묶음 {count}개',
  '{host} does not respond, so its state is unknown': '{host}이(가) 응답하지 않아 상태를 확인할 수 없습니다',
  '{host}: restart pending after a configuration change: {units}': '{host}: 설정이 변경되어 재시작 대기 중: {units}',
  'nothing was rolled back; run the same command again to complete the remaining steps':
    '롤백하지 않았습니다. 같은 명령을 다시 실행하면 남은 스텝을 마저 수행합니다',
  'cannot write the run log: {why}': '실행 로그를 기록할 수 없습니다: {why}',
  'the Runner received a termination signal; its host may be shutting down':
    '실행 프로세스가 종료 시그널을 받았습니다. 서버가 종료되는 중일 수 있습니다',
  'cancelled by {who}': '{who}이(가) 실행을 중단함',
  'waiting for {checks}, {passed} s of {limit} s: {saw}': '{checks} 대기 중, {passed}초 / {limit}초: {saw}',
  'not started, because these preconditions are not met:': '다음 사전 조건이 충족되지 않아 시작하지 않았습니다:',
  'timed out waiting for these checks:': '다음 점검이 제한 시간 안에 통과하지 못했습니다:',
  'stopped waiting for these checks:': '다음 점검을 더 기다리지 않고 중단했습니다:',
  'the command succeeded, but the change did not take effect:': '명령은 성공했지만 변경이 적용되지 않았습니다:',
  'the host is still not in the expected state': '서버가 아직 기대한 상태가 아닙니다',
  '{what}; verified that the change was applied anyway': '{what}; 변경은 적용된 것을 확인했습니다',
  '{what}; checking whether the change was applied anyway': '{what}; 변경이 적용되었는지 확인하는 중',
  'the change has not been applied so far; it is safe to run the command again':
    '변경이 아직 적용되지 않았습니다. 명령을 다시 실행해도 안전합니다',
  '{host} is still not responding, so it is unknown whether the change was applied':
    '{host}이(가) 계속 응답하지 않아 변경이 적용되었는지 알 수 없습니다',
  'uploading the hpcha-tui executable (once per build)': 'hpcha-tui 실행 파일 전송 중(빌드마다 한 번)',
  'checking the plan against the current cluster state': '계획을 현재 클러스터 상태와 대조하는 중',
  'reading generated secrets': '생성된 비밀 값을 읽는 중',
  'writing the audit log': '감사 로그를 기록하는 중',
  'the line "{line}" is missing': '"{line}" 줄이 없습니다',
  'add this line again after the last line of the block, or delete the block':
    '블록의 마지막 줄 뒤에 이 줄을 다시 넣거나 블록을 삭제하십시오',
  'the cluster is locked by {who}': '클러스터가 잠겨 있습니다. 잠금 보유자: {who}',
  'the cluster is locked by {who}. The lock is orphaned: its Runner has sent no heartbeat for {age}':
    '클러스터가 잠겨 있습니다. 잠금 보유자: {who}. 실행 프로세스의 하트비트가 {age} 동안 없어 주인 없는 잠금입니다',
  '{who}: {action}, run {run}, since {at} ({age}), on {hosts}':
    '{who}: {action}, 실행 {run}, {at}부터({age}), {hosts}에서',
  '{who}: {action}, run {run}, since {at} ({age}), reason: {reason}, on {hosts}':
    '{who}: {action}, 실행 {run}, {at}부터({age}), 이유: {reason}, {hosts}에서',
  'an unidentified holder on {hosts} (its lock record cannot be read)':
    '{hosts}의 확인되지 않은 보유자(잠금 정보를 읽을 수 없음)',
  'stage {number} of {count}: {title}': '묶음 {number}/{count}: {title}',
  'another operation held the lock and has just finished': '다른 운영 작업이 잠금을 보유하고 있다가 방금 끝났습니다',
  'cannot acquire the cluster lock: it needs {majority} of {count} controllers, including all that the plan changes; {why}':
    '클러스터 잠금을 얻을 수 없습니다. 계획이 변경할 모든 컨트롤러를 포함해 {count}대 중 {majority}대 이상이 필요합니다; {why}',
  'another operation has taken the lock on {hosts}': '다른 운영 작업이 {hosts}의 잠금을 획득했습니다',
  'the lock was released on a majority of the controllers': '컨트롤러 과반에서 잠금이 해제되었습니다',
  'too few controllers respond to confirm that this run still holds the lock':
    '응답하는 컨트롤러가 과반에 못 미쳐 이 실행이 잠금을 계속 보유하고 있는지 확인할 수 없습니다',
  'waiting until a majority of the controllers confirms the lock': '컨트롤러 과반이 잠금을 확인해 줄 때까지 대기 중',
  'wait for that run to finish, or follow it on {host}: {command}':
    '그 실행이 끝나기를 기다리거나 {host}에서 진행 상황을 확인하십시오: {command}',
  'check how far the run got (on {host}: {show}), then release the lock: {release}':
    '진행 상황을 확인한 뒤({host}: {show}) 잠금을 해제하십시오: {release}',
  'recover these controllers, then run the command again': '해당 컨트롤러를 복구한 뒤 명령을 다시 실행하십시오',
  'run the command again': '명령을 다시 실행하십시오',
  'run the command again to get a plan for the current state': '명령을 다시 실행하면 현재 상태로 계획을 새로 만듭니다',
  'the cluster changed since the plan was shown: {now}. No step was started':
    '계획을 표시한 뒤 클러스터 상태가 바뀌었습니다: {now}. 어떤 스텝도 시작하지 않았습니다',
  'the plan is now different ({difference})': '계획이 달라졌습니다({difference})',
  'the operation is now refused: {why}': '이제 이 운영 작업이 거부됩니다: {why}',
  'its stages are arranged differently': '묶음 구성이 다름',
  'and {count} more': '그 밖에 {count}개',
  'removed step: {host} {title}': '삭제된 스텝: {host} {title}',
  'added step: {host} {title}': '추가된 스텝: {host} {title}',
  'changed step: {host} {title}': '변경된 스텝: {host} {title}',
  'the lock is in use; its Runner sent a heartbeat {ago} ago: {who}':
    '사용 중인 잠금입니다. 실행 프로세스가 {ago} 전에 하트비트를 보냈습니다: {who}',
  '{holder}; last status, {ago} ago: {doing}': '{holder}; {ago} 전 상태: {doing}',
  '{all}; and by {one}': '{all}; {one}',
  'the host that started it': '실행을 시작한 서버',
  'starting the run': '실행을 시작하는 중',
  '{where}: {what}': '{where}: {what}',
  '{name} ended with exit code {code}': '{name}이(가) 종료 코드 {code}(으)로 끝남',
  '{name} ended with exit code {code}: {said}': '{name}이(가) 종료 코드 {code}(으)로 끝남: {said}',
  'from the systemd journal of {unit}:': '{unit}의 systemd 저널 발췌:',
  'the systemd journal of {unit} could not be read: {why}': '{unit}의 systemd 저널을 읽지 못했습니다: {why}',
  'connection lost, reconnecting': '연결이 끊겨 다시 연결 중',
  'the observer on {host} failed: {why}': '{host}의 관측 프로세스 오류: {why}',
  'cannot read the canary data back on {host}: {why}': '{host}에서 카나리 데이터를 조회하지 못했습니다: {why}',
  'cannot remove the canary data on {host}: {why}': '{host}에서 카나리 데이터를 삭제하지 못했습니다: {why}',
  'a status check failed: {why}': '상태 조회 실패: {why}',
  'undoing the fault failed, retrying: {why}': '원상 복구 실패, 다시 시도 중: {why}',
  '{seconds} s: preflight': '{seconds}초: 사전 점검',
  '{seconds} s: baseline': '{seconds}초: 기준 측정',
  '{seconds} s: armed': '{seconds}초: 자동 복구 예약',
  '{seconds} s: inject': '{seconds}초: 장애 주입',
  '{seconds} s: observe': '{seconds}초: 관찰',
  '{seconds} s: restore': '{seconds}초: 원상 복구',
  '{seconds} s: heal': '{seconds}초: 회복',
  '{seconds} s: verify': '{seconds}초: 검증',
  '{seconds} s: reported': '{seconds}초: 보고',
  'waiting for the cluster to be healthy: {why}': '클러스터가 정상이 되기를 기다리는 중: {why}',
  'a drill needs a healthy cluster: {why}': '클러스터가 정상이어야 장애 훈련을 할 수 있습니다: {why}',
  'the last drill was {age} s ago (on {host}); wait {left} s more':
    '마지막 장애 훈련 후 {age}초가 지났습니다({host}). {left}초 더 기다리십시오',
  'the cluster status is {level}': '클러스터 상태: {level}',
  '{host} stopped responding after the fault was injected ({why}); its dead-man timer will undo the fault':
    '장애 주입 뒤 {host}이(가) 응답하지 않습니다({why}). 자동 복구 타이머가 원상 복구합니다',
  'no fault was injected': '장애는 주입하지 않았습니다',
  'no fault was injected, because these canaries were not stable during the baseline: {canaries}':
    '기준 측정 중 다음 카나리가 불안정하여 장애를 주입하지 않았습니다: {canaries}',
  'these canaries never reached their service and are left out: {canaries}':
    '다음 카나리는 서비스에 한 번도 도달하지 못해 측정에서 제외합니다: {canaries}',
  'the drill was stopped early: {why}': '장애 훈련이 도중에 중단되었습니다: {why}',
  '{code} was detected on {host}; aborting the drill and undoing the fault':
    '{host}에서 {code}이(가) 감지되어 장애 훈련을 중단하고 원상 복구합니다',
  'this drill powers a controller off and on, which is possible only in a lab on this host':
    '컨트롤러의 전원을 끄고 켜는 훈련이므로 이 서버의 시험 환경(lab)에서만 할 수 있습니다',
  'no other controller can act as an observer': '관측을 맡을 다른 컨트롤러가 없음',
  'uploading the hpcha-tui executable to {host} (once per build)':
    '{host}에 hpcha-tui 실행 파일 전송 중(빌드마다 한 번)',
  '{first} (and {count} more)': '{first} (그 밖에 {count}개)',
  '{drill} passed: {figures}; healthy {seconds} s after the fault was undone':
    '{drill} 통과: {figures}; 원상 복구 {seconds}초 후 정상',
  '{drill} failed: {figures}; healthy {seconds} s after the fault was undone':
    '{drill} 실패: {figures}; 원상 복구 {seconds}초 후 정상',
  '{drill} aborted: {figures}; healthy {seconds} s after the fault was undone':
    '{drill} 중단: {figures}; 원상 복구 {seconds}초 후 정상',
  '{drill} passed: {figures}; the cluster did not become healthy again':
    '{drill} 통과: {figures}; 클러스터가 정상으로 돌아오지 않음',
  '{drill} failed: {figures}; the cluster did not become healthy again':
    '{drill} 실패: {figures}; 클러스터가 정상으로 돌아오지 않음',
  '{drill} aborted: {figures}; the cluster did not become healthy again':
    '{drill} 중단: {figures}; 클러스터가 정상으로 돌아오지 않음',
  '{service} did not recover': '{service} 복구되지 않음',
  'not measured: {why}': '측정하지 않음: {why}',
  'aligned using the message with the lowest latency': '지연이 가장 짧은 메시지로 보정',
  '{back}, lost {lost} of {acked}': '{back}, 유실 {lost}/{acked}',
  '{title}: the result was {result}: {saw}': '{title}: 결과 {result}: {saw}',
  'only a safe plan: {title}': '안전한 계획만 생성됨: {title}',
  'NOT refused: {title}': '거부되지 않음: {title}',
  'no run ID starts with {run}': '{run}(으)로 시작하는 실행 ID가 없습니다',
  '{path} now holds {size}': '{path}의 현재 크기는 {size}',
  'missing or damaged in the bundle: {names}': '번들에 없거나 손상된 파일: {names}',
  'correct the source path under files: in the configuration file':
    '설정 파일의 files: 아래 source 경로를 수정하십시오',
  'the directory contains too many files to compare': '디렉터리에 파일이 너무 많아 비교할 수 없습니다',
  'store these files on the shared volume instead': '이 파일들은 공유 볼륨에 저장하십시오',
  'no runs have been recorded yet': '실행 기록이 아직 없습니다',
  'the Runner was lost (last status: {doing}); its lock was released by {who}':
    '실행 프로세스가 사라져(마지막 상태: {doing}) {who}이(가) 잠금을 해제했습니다',
  'this run has no hpcha-tui executable to upload': '이 실행에는 전송할 hpcha-tui 실행 파일이 없습니다',
  'it was killed by a signal': '시그널로 종료됨',
  'it exited with code {code}': '종료 코드 {code}(으)로 끝남',
  'it wrote no run log within {seconds} s': '{seconds}초 안에 실행 로그를 기록하지 않음',
}));
