// The findings about a controller's self-heal daemon and mount, and the volume's settings.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const glusterMemberRecords = defineFindings({
  GlusterSelfHealDown: {
    en: 'The self-heal daemon on {host} is not running, so replicas are not healed',
    ko: '{host}의 자가 복구 데몬이 실행 중이 아니어서 복제본이 복구되지 않습니다',
    rule: {
      en: 'Warning if a host runs bricks but no self-heal daemon.',
      ko: '경고: 브릭은 실행 중이나 자가 복구 데몬이 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 1`. If the daemon stays down, read `/var/log/glusterfs/glustershd.log`.',
        ko: '`hpcha-tui start --phase 1`을 실행하십시오. 데몬이 시작되지 않으면 `/var/log/glusterfs/glustershd.log`를 확인하십시오.',
      },
    },
    incident: {follows: ['glusterfs'], stopped: true},
  },
  GlusterShapeDiffers: {
    en: 'Volume {volume} has replica count {replica}, but the configuration specifies {wanted}',
    ko: '볼륨 {volume}의 복제 수는 {replica}이지만 설정은 {wanted}입니다',
    rule: {
      en: 'Warning if the replica count of the volume, including the arbiter, differs from the configuration.',
      ko: '경고: 볼륨의 복제 수(아비터 포함)가 설정과 다른 경우.',
    },
    advice: {
      en: 'Correct `storage.gluster.replica_count` and `storage.gluster.arbiter`. `setup` never changes the layout of an existing volume.',
      ko: '`storage.gluster.replica_count`와 `storage.gluster.arbiter`를 수정하십시오. `setup`은 기존 볼륨의 구성을 바꾸지 않습니다.',
    },
    lint: 'L15',
  },
  GlusterOption: {
    en: 'Option {option} of volume {volume} is {value}; it should be {wanted}',
    ko: '{volume}의 볼륨 옵션 {option}이(가) {value}입니다. {wanted}(이)어야 합니다',
    rule: {
      en: 'Warning if client quorum is not auto, server quorum is not server, self-heal is off, or split-brain is resolved automatically by age or size.',
      ko: '경고: 클라이언트 쿼럼이 auto가 아니거나, 서버 쿼럼이 server가 아니거나, 자가 복구가 꺼져 있거나, 스플릿 브레인을 시각이나 크기로 자동 해결하는 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
    },
    lint: 'L15',
  },
  GlusterMountMissing: {
    en: '{path} is not mounted on {host}',
    ko: '{host}에 {path}이(가) 마운트되어 있지 않습니다',
    rule: {
      en: 'Critical if nothing is mounted at the mount point on a host that runs slurmctld. Warning on other hosts.',
      ko: '심각: slurmctld가 실행 중인 호스트의 마운트 지점에 아무것도 마운트되지 않은 경우. 경고: 그 밖의 호스트.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
    },
    incident: {cause: {of: 'glusterfs', rank: 6}, followsMajorityLoss: true, stopped: true},
  },
  GlusterMountForeign: {
    en: '{path} on {host} is a {fstype} file system, not the Gluster volume',
    ko: '{host}의 {path}은(는) Gluster 볼륨이 아니라 {fstype} 파일 시스템입니다',
    rule: {
      en: 'Critical if a file system other than fuse.glusterfs is mounted at the mount point.',
      ko: '심각: 마운트 지점에 fuse.glusterfs가 아닌 파일 시스템이 마운트된 경우.',
    },
    advice: {
      check: {
        en: 'Save any files that were written there, and unmount that file system.',
        ko: '그 위치에 기록된 파일을 보관하고 파일 시스템을 언마운트하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 1`.',
        ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오.',
      },
    },
  },
  GlusterMountHung: {
    en: 'The mount {path} on {host} does not respond: {error}',
    ko: '{host}의 마운트 {path}이(가) 응답하지 않습니다: {error}',
    rule: {
      en: 'Critical if statfs on the mount fails or hangs.',
      ko: '심각: 마운트의 statfs가 실패하거나 응답하지 않는 경우.',
    },
    advice: {
      en: 'Check that a majority of the bricks is online and reachable from the host. A dead mount ("Transport endpoint is not connected") is mounted again automatically.',
      ko: '브릭의 과반수가 온라인이고 해당 호스트에서 접속되는지 확인하십시오. 끊어진 마운트("Transport endpoint is not connected")는 자동으로 다시 마운트됩니다.',
    },
    incident: {follows: ['glusterfs'], followsMajorityLoss: true, graceSeconds: 15, interrupts: true},
  },
  GlusterMountOneServer: {
    en: 'The fstab entry for {path} on {host} has no backup-volfile-servers, so mounting fails while its one server is down',
    ko: '{host}의 {path} 마운트에 서버가 하나만 지정되어 있어(fstab에 backup-volfile-servers 없음) 그 서버가 다운되면 마운트할 수 없습니다',
    rule: {
      en: 'Info if there are several servers and the fstab entry has no backup-volfile-servers.',
      ko: '정보: 서버가 둘 이상인데 fstab 항목에 backup-volfile-servers가 없는 경우.',
    },
    advice: {
      remedy: {
        en: 'Run `hpcha-tui start --phase 1`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
        ko: '`hpcha-tui start --phase 1`을 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
      },
    },
    lint: 'L17',
  },
  GlusterMountNotInFstab: {
    en: '{path} on {host} is not in fstab and will not be mounted after a reboot',
    ko: '{host}의 {path}이(가) fstab에 없어 재부팅 후 마운트되지 않습니다',
    rule: {
      en: 'Info if the volume is mounted and fstab has no entry for the mount point.',
      ko: '정보: 볼륨은 마운트되어 있으나 fstab에 항목이 없는 경우.',
    },
    advice: {
      remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
    },
    lint: 'L17',
  },
  GlusterWriteCheckStale: {
    en: 'The write check of {path} on {host} has not succeeded for {seconds} s',
    ko: '{host}의 {path} 쓰기 점검이 {seconds}초 동안 성공하지 못했습니다',
    rule: {
      en: "Warning if the controller's own write check last succeeded 35 s ago or earlier. Critical after 60 s.",
      ko: '경고: 컨트롤러의 쓰기 점검이 35초 이상 성공하지 못한 경우. 심각: 60초가 지난 경우.',
    },
    advice: {
      en: "Check the volume's quorum with `gluster volume status`, and the free space on the bricks.",
      ko: '`gluster volume status`로 볼륨의 쿼럼을 확인하고 브릭의 남은 공간을 확인하십시오.',
    },
    incident: {follows: ['glusterfs'], followsChecks: ['store'], followsMajorityLoss: true},
  },
  GlusterTwoCopies: withAdvice({
    en: [
      'Volume {volume} has two replicas and no quorum, so a network partition causes split-brain.',
      'Unless it has a thin arbiter, add a third brick: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
    ],
    ko: [
      '볼륨 {volume}은(는) 복제본이 둘이고 쿼럼이 없어 네트워크가 단절되면 스플릿 브레인이 발생합니다.',
      'thin arbiter가 없다면 세 번째 브릭을 추가하십시오: gluster volume add-brick {volume} replica 3 arbiter 1 HOST:PATH',
    ],
    rule: {
      en: 'Warning if the volume is replica 2 and cluster.quorum-type is not auto.',
      ko: '경고: replica 2 볼륨이고 cluster.quorum-type이 auto가 아닌 경우.',
    },
  }),
});
