// The refusals and notices about maintenance and can-stop.

import {defineFindings, notice, refusal} from '../base/core/finding-record.ts';

export const maintenanceRecords = defineFindings({
  ControllerInMaintenance: refusal({
    en: [
      '{host} is in maintenance, and this operation needs its services.',
      'When the work on it is finished, run hpcha-tui maintenance off {host}. Until then, hpcha-tui start --degraded starts stopped services on the other controllers.',
    ],
    ko: [
      '{host}은(는) 유지보수 중인데, 이 명령에는 해당 호스트의 서비스가 필요합니다.',
      '유지보수가 끝나면 hpcha-tui maintenance off {host} 명령을 실행하십시오. 그 전에 다른 컨트롤러의 중지된 서비스를 시작하려면 hpcha-tui start --degraded를 실행하십시오.',
    ],
  }),
  PartUnknownHost: refusal({
    en: ['{host} is not a controller of this cluster.', 'Choose one of: {names}.'],
    ko: ['{host}은(는) 이 클러스터의 컨트롤러가 아닙니다.', '다음 중에서 선택하십시오: {names}.'],
  }),
  PartNotSeen: refusal({
    en: ['{host} could not be checked ({why}), so the impact is unknown.', 'Restore the connection, then try again.'],
    ko: ['{host}을(를) 확인할 수 없어({why}) 영향을 알 수 없습니다.', '연결을 복구한 뒤 다시 실행하십시오.'],
  }),
  PartServiceUnknown: refusal({
    en: [
      'The state of {service} could not be read completely, so the impact of stopping {host} is unknown.',
      'Try again in a moment. If this persists, run hpcha-tui status and repair {service} first.',
    ],
    ko: [
      '{service}의 상태를 모두 읽지 못해 {host} 중지의 영향을 알 수 없습니다.',
      '잠시 후 다시 실행하십시오. 지속되면 hpcha-tui status를 확인해 {service}을(를) 먼저 복구하십시오.',
    ],
  }),
  PartDatabase: refusal({
    en: [
      'Galera would be left with {left} of {size} members and lose quorum, so the database would stop.',
      'Restore the other members first.',
    ],
    ko: [
      'Galera 멤버가 {size}대 중 {left}대만 남아 과반이 되지 않습니다. 이 컨트롤러를 빼면 데이터베이스가 멈추게 됩니다.',
      '다른 노드를 먼저 복구하십시오.',
    ],
  }),
  PartLastServer: refusal({
    en: [
      'No other database server is Synced. Galera would keep quorum, but no server would answer queries.',
      'Wait until another server is Synced.',
    ],
    ko: [
      'Synced 상태인 다른 데이터베이스 서버가 없습니다. 이 컨트롤러를 빼면 과반은 유지되지만 질의에 응답할 서버가 없게 됩니다.',
      '다른 서버가 Synced가 될 때까지 기다리십시오.',
    ],
  }),
  GaleraRemainingServerStalled: refusal({
    en: [
      'MariaDB on {host} is behind the other servers and applies no changes. The cluster would depend on it.',
      'Run `SHOW PROCESSLIST` on that host. Wait for a large change, or kill the session that holds a lock.',
    ],
    ko: [
      '{host}의 MariaDB가 다른 서버보다 뒤처진 채 변경을 적용하지 않습니다. 계속하면 클러스터가 이 서버에 의존하게 됩니다.',
      '해당 호스트에서 `SHOW PROCESSLIST`를 실행하십시오. 큰 변경을 적용 중이면 기다리고, 잠금을 잡은 세션이 있으면 종료하십시오.',
    ],
  }),
  GaleraStoppingServerStalled: refusal({
    en: [
      'MariaDB on {host} applies no changes, so its shutdown may hang.',
      'Run `SHOW PROCESSLIST` on that host. Wait for a large change, or kill the session that holds a lock. If neither helps, follow "Restart a stalled server" in docs/database-recovery.md.',
    ],
    ko: [
      '{host}의 MariaDB가 변경을 적용하지 않고 있어 종료가 끝나지 않을 수 있습니다.',
      '해당 호스트에서 `SHOW PROCESSLIST`를 실행하십시오. 큰 변경을 적용 중이면 기다리고, 잠금을 잡은 세션이 있으면 종료하십시오. 그래도 해결되지 않으면 docs/database-recovery.md의 "Restart a stalled server" 절을 따르십시오.',
    ],
  }),
  PartVolume: refusal({
    en: [
      'The volume would be left with {left} of {count} bricks, below its quorum of {quorum}, so writes would stop.',
      'Restore the other bricks first.',
    ],
    ko: [
      '볼륨의 브릭이 {count}개 중 {left}개만 남아 쿼럼 {quorum}에 못 미칩니다. 이 컨트롤러를 빼면 쓰기가 멈추게 됩니다.',
      '다른 브릭을 먼저 복구하십시오.',
    ],
  }),
  PartPoolQuorum: refusal({
    en: [
      'Without {host}, the Gluster pool would lose its server quorum, so all bricks would stop.',
      'Restore glusterd on the other controllers first, including those without a brick.',
    ],
    ko: [
      '{host}을(를) 빼면 Gluster 풀이 서버 쿼럼을 잃어 모든 브릭이 중지됩니다.',
      '브릭이 없는 컨트롤러를 포함해 다른 컨트롤러의 glusterd를 먼저 복구하십시오.',
    ],
  }),
  PartHealing: refusal({
    en: [
      'Self-heal has not finished (entries: {count}), and this controller may have the only good replica.',
      'Wait for self-heal, or run hpcha-tui heal-gluster.',
    ],
    ko: [
      '자가 복구 대기 항목이 {count}개 있으며 이 컨트롤러에 유일한 정상 복제본이 있을 수 있습니다.',
      '자가 복구를 기다리거나 hpcha-tui heal-gluster를 실행하십시오.',
    ],
  }),
  PartRedis: refusal({
    en: [
      'Redis would be left with {left} of {count} sentinels or with no in-sync replica, so automatic failover would be impossible.',
      'Restore the other Redis nodes first.',
    ],
    ko: [
      'Redis 센티널이 {count}개 중 {left}개만 남거나 최신 복제본이 없게 되어, 장애가 나도 페일오버할 수 없습니다.',
      '다른 노드를 먼저 복구하십시오.',
    ],
  }),
  PartRedisWrites: refusal({
    en: [
      'The Redis master would be left with {left} replicas but needs {wanted} (min-replicas-to-write), so it would refuse every write.',
      'Start the missing replicas first with hpcha-tui start --phase 3.',
    ],
    ko: [
      'Redis 마스터의 복제본이 {left}개만 남지만 {wanted}개가 필요하므로(min-replicas-to-write) 모든 쓰기가 거부되게 됩니다.',
      '먼저 hpcha-tui start --phase 3으로 빠진 복제본을 시작하십시오.',
    ],
  }),
  PartRedisUnknown: refusal({
    en: [
      'No Redis node reports cluster_state ok, so the impact is unknown.',
      'Start the missing nodes first with hpcha-tui start --phase 3.',
    ],
    ko: [
      'cluster_state ok를 보고하는 Redis 노드가 없어 영향을 알 수 없습니다.',
      '먼저 hpcha-tui start --phase 3으로 빠진 노드를 시작하십시오.',
    ],
  }),
  PartRedisVotes: refusal({
    en: [
      'Only {left} of {total} Redis masters would be left, but a promotion needs {majority} votes, so Redis would stop.',
      'Spread the masters first with hpcha-tui switch-redis.',
    ],
    ko: [
      'Redis 마스터가 {total}개 중 {left}개만 남지만 승격에는 {majority}개의 동의가 필요하므로 Redis가 중지되게 됩니다.',
      '먼저 hpcha-tui switch-redis로 마스터를 분산하십시오.',
    ],
  }),
  PartRedisAlone: refusal({
    en: [
      'Slots {slots} have no in-sync replica on another controller, so their keys would be unavailable without {host}.',
      'Start a replica first with hpcha-tui start --phase 3.',
    ],
    ko: [
      '슬롯 {slots}은(는) 다른 컨트롤러에 최신 복제본이 없어 {host}을(를) 중지하면 그 키를 쓸 수 없게 됩니다.',
      '먼저 hpcha-tui start --phase 3으로 복제본을 시작하십시오.',
    ],
  }),
  PartSlurmQuorum: refusal({
    en: [
      'Without {host}, no majority of the controllers would have a working etcd member and state store, so Slurm would stop.',
      'Run hpcha-tui status, and repair Slurm on the other controllers first.',
    ],
    ko: [
      '{host}을(를) 빼면 etcd 멤버와 상태 저장소가 정상인 컨트롤러가 과반이 되지 않아 Slurm이 멈추게 됩니다.',
      'hpcha-tui status를 확인하고 다른 컨트롤러의 Slurm을 먼저 복구하십시오.',
    ],
  }),
  PartSlurm: refusal({
    en: [
      'slurmctld is active on {host}, and no standby could take over.',
      'Start a standby first with hpcha-tui start --phase 4.',
    ],
    ko: [
      '{host}의 slurmctld가 활성 상태이며 전환할 수 있는 대기 컨트롤러가 없습니다.',
      '먼저 hpcha-tui start --phase 4로 대기 컨트롤러를 시작하십시오.',
    ],
  }),
  PartAddress: refusal({
    en: [
      '{host} holds the VIP, and no other controller could take it over.',
      'Run hpcha-tui failover-vip --dry-run to see why.',
    ],
    ko: [
      '{host}이(가) VIP를 보유하고 있으며 VIP를 받을 수 있는 다른 컨트롤러가 없습니다.',
      'hpcha-tui failover-vip --dry-run으로 이유를 확인하십시오.',
    ],
  }),
  PartNoSpare: notice({
    en: ['{service} would have no fault tolerance.', 'Keep the downtime short.'],
    ko: ['{service}의 장애 허용이 0대가 됩니다.', '중지 시간을 최소화하십시오.'],
  }),
  ReturnNoPrimary: notice({
    en: [
      'No Primary component was found, so MariaDB on {host} has nothing to join and stays stopped.',
      'Run hpcha-tui bootstrap-galera next; it starts this node too.',
    ],
    ko: [
      '합류할 Primary 컴포넌트를 찾지 못해 {host}의 MariaDB는 중지된 채로 둡니다.',
      '이어서 hpcha-tui bootstrap-galera를 실행하십시오. 이 노드도 함께 시작됩니다.',
    ],
  }),
  ReturnDuringSplitBrain: notice({
    en: [
      'Galera has a split-brain, so MariaDB on {host} stays stopped. Joining the wrong side would overwrite its data.',
      'Run hpcha-tui resolve-split-brain next.',
    ],
    ko: [
      'Galera가 스플릿 브레인 상태이므로 {host}의 MariaDB는 중지된 채로 둡니다. 잘못된 쪽에 합류하면 이 서버의 데이터를 덮어쓰게 됩니다.',
      '이어서 hpcha-tui resolve-split-brain을 실행하십시오.',
    ],
  }),
  ReturnHealUnseen: notice({
    en: [
      'The brick on {away} is offline, so it cannot be verified that {host} is fully healed.',
      'Do not stop another controller until all bricks are online and healed.',
    ],
    ko: [
      '{away}의 브릭이 오프라인이어서 {host}의 자가 복구 완료를 검증할 수 없습니다.',
      '모든 브릭이 온라인이 되고 자가 복구가 끝나기 전에는 다른 컨트롤러를 중지하지 마십시오.',
    ],
  }),
  PartMovesAddress: {
    kind: 'notice',
    en: 'The VIP moves to {to}.',
    ko: 'VIP가 {to}(으)로 옮겨집니다.',
    advice: {
      en: 'No action is needed. Open connections to the VIP are dropped, and clients must reconnect.',
      ko: '조치가 필요 없습니다. VIP로 열린 연결은 끊어지므로 클라이언트가 다시 접속해야 합니다.',
    },
  },
  PartMovesRedis: {
    kind: 'notice',
    en: 'The Redis master moves to another controller.',
    ko: 'Redis 마스터가 다른 컨트롤러로 옮겨집니다.',
    advice: {
      en: 'No action is needed. Clients that use the sentinels find the new master automatically.',
      ko: '조치가 필요 없습니다. 센티널을 사용하는 클라이언트는 새 마스터를 자동으로 찾습니다.',
    },
  },
  PartMovesRedisSlots: {
    kind: 'notice',
    en: 'The Redis slots of {host} move to their replicas on {to}.',
    ko: '{host}의 Redis 슬롯이 {to}의 복제본으로 옮겨집니다.',
    advice: {
      check: {en: 'No action is needed.', ko: '조치가 필요 없습니다.'},
      remedy: {
        en: 'After the maintenance, `hpcha-tui switch-redis` spreads the masters again.',
        ko: '유지보수가 끝나면 `hpcha-tui switch-redis`로 마스터를 다시 분산할 수 있습니다.',
      },
    },
  },
  PartMovesSlurm: {
    kind: 'notice',
    en: 'The active slurmctld moves to {to}.',
    ko: '활성 slurmctld가 {to}(으)로 옮겨집니다.',
    advice: {
      en: 'No action is needed. Running jobs continue, and Slurm commands pause briefly.',
      ko: '조치가 필요 없습니다. 실행 중인 작업은 계속되며 Slurm 명령은 잠시 지연됩니다.',
    },
  },
});
