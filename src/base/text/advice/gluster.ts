// What to do about each code concerning GlusterFS, where the message itself does not say so. In Markdown.

import type {AdviceByCode} from '../findings.ts';

export const glusterAdvice = {
  GlusterNotDeployedHere: {
    remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterdDown: {
    check: {
      en: 'Read `journalctl -u glusterd` on the host.',
      ko: '해당 호스트에서 `journalctl -u glusterd`를 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 1`.', ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterPeerMissing: {
    check: {en: 'Compare `gluster pool list` on both hosts.', ko: '두 호스트의 `gluster pool list`를 비교하십시오.'},
    remedy: {
      en: 'Then run `hpcha-tui start --phase 1`. If one was reinstalled, run `hpcha-tui node replace HOST`.',
      ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오. 재설치한 호스트이면 `hpcha-tui node replace HOST`를 실행하십시오.',
    },
  },
  GlusterPeerAsymmetry: {
    en: 'Check that port 24007 is open in both directions.',
    ko: '24007 포트가 양방향으로 열려 있는지 확인하십시오.',
  },
  GlusterPeersApart: {
    en: 'Check the network and the firewall between the two hosts. glusterd reconnects automatically.',
    ko: '두 호스트 사이의 네트워크와 방화벽을 확인하십시오. glusterd는 자동으로 다시 연결합니다.',
  },
  GlusterVolumeMissing: {
    check: {en: 'Check `storage.gluster.volume_name`.', ko: '`storage.gluster.volume_name`을 확인하십시오.'},
    remedy: {
      en: 'On a new cluster, `hpcha-tui start --phase 1` creates the volume.',
      ko: '새 클러스터이면 `hpcha-tui start --phase 1`이 볼륨을 만듭니다.',
    },
  },
  GlusterVolumeStopped: {
    remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterVolumeUnseen: {
    en: 'Run `gluster volume status` on a controller, and check that glusterd is running.',
    ko: '컨트롤러에서 `gluster volume status`를 실행하고 glusterd가 실행 중인지 확인하십시오.',
  },
  GlusterVolumeBusy: {
    en: 'The volume needs no action. Bring the failed controller back online.',
    ko: '볼륨에는 조치가 필요 없습니다. 장애가 난 컨트롤러를 복구하십시오.',
  },
  GlusterBrickDown: {
    check: {en: "Check that the brick's disk is mounted.", ko: '브릭 디스크가 마운트되어 있는지 확인하십시오.'},
    remedy: {
      en: 'Then run `hpcha-tui heal-gluster`. After a disk replacement, run `hpcha-tui replace-brick --host HOST`.',
      ko: '그런 다음 `hpcha-tui heal-gluster`를 실행하십시오. 디스크를 교체했다면 `hpcha-tui replace-brick --host HOST`를 실행하십시오.',
    },
  },
  GlusterBrickUnreachable: {
    en: "Check that the firewall allows the brick's port, which `gluster volume status` shows.",
    ko: '`gluster volume status`에 표시되는 브릭 포트가 방화벽에서 허용되는지 확인하십시오.',
  },
  GlusterBrickUnseen: {
    en: 'Check that the host is reachable and that glusterd is running there.',
    ko: '호스트에 접속되는지와 glusterd가 실행 중인지 확인하십시오.',
  },
  GlusterQuorumLost: {
    check: {
      en: 'Do not disable quorum: that causes split-brain. Bring the listed controllers online.',
      ko: '쿼럼을 끄면 스플릿 브레인이 발생하므로 끄지 마십시오. 표시된 컨트롤러를 복구하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui heal-gluster`.', ko: '그런 다음 `hpcha-tui heal-gluster`를 실행하십시오.'},
  },
  GlusterHealPending: {
    check: {
      en: 'Wait for self-heal before you take another controller down.',
      ko: '자가 복구가 끝나기 전에는 다른 컨트롤러를 중지하지 마십시오.',
    },
    remedy: {
      en: 'If the count does not fall, run `hpcha-tui heal-gluster`.',
      ko: '항목 수가 줄지 않으면 `hpcha-tui heal-gluster`를 실행하십시오.',
    },
  },
  GlusterHealUnknown: {
    en: 'Run `gluster volume heal VOLUME info summary` on a controller. With a long backlog it can take minutes.',
    ko: '컨트롤러에서 `gluster volume heal VOLUME info summary`를 실행하십시오. 대기 항목이 많으면 몇 분 걸릴 수 있습니다.',
  },
  GlusterSplitBrainFiles: {
    en: 'List the entries with `gluster volume heal VOLUME info split-brain`. For each, run `hpcha-tui settle-gluster-entry --path PATH --keep HOST`.',
    ko: '`gluster volume heal VOLUME info split-brain`으로 항목을 확인하고 각각 `hpcha-tui settle-gluster-entry --path PATH --keep HOST`를 실행하십시오.',
  },
  GlusterSelfHealDown: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 1`. If the daemon stays down, read `/var/log/glusterfs/glustershd.log`.',
      ko: '`hpcha-tui start --phase 1`을 실행하십시오. 데몬이 시작되지 않으면 `/var/log/glusterfs/glustershd.log`를 확인하십시오.',
    },
  },
  GlusterShapeDiffers: {
    en: 'Correct `storage.gluster.replica_count` and `storage.gluster.arbiter`. `setup` never changes the layout of an existing volume.',
    ko: '`storage.gluster.replica_count`와 `storage.gluster.arbiter`를 수정하십시오. `setup`은 기존 볼륨의 구성을 바꾸지 않습니다.',
  },
  GlusterOption: {
    remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterMountMissing: {
    remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterMountForeign: {
    check: {
      en: 'Save any files that were written there, and unmount that file system.',
      ko: '그 위치에 기록된 파일을 보관하고 파일 시스템을 언마운트하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 1`.', ko: '그런 다음 `hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterMountHung: {
    en: 'Check that a majority of the bricks is online and reachable from the host. A dead mount ("Transport endpoint is not connected") is mounted again automatically.',
    ko: '브릭의 과반수가 온라인이고 해당 호스트에서 접속되는지 확인하십시오. 끊어진 마운트("Transport endpoint is not connected")는 자동으로 다시 마운트됩니다.',
  },
  GlusterMountNotInFstab: {
    remedy: {en: 'Run `hpcha-tui start --phase 1`.', ko: '`hpcha-tui start --phase 1`을 실행하십시오.'},
  },
  GlusterWriteCheckStale: {
    en: "Check the volume's quorum with `gluster volume status`, and the free space on the bricks.",
    ko: '`gluster volume status`로 볼륨의 쿼럼을 확인하고 브릭의 남은 공간을 확인하십시오.',
  },
  GlusterMountOneServer: {
    remedy: {
      en: 'Run `hpcha-tui start --phase 1`. On a cluster that was built with other tools, run `hpcha-tui adopt` instead.',
      ko: '`hpcha-tui start --phase 1`을 실행하십시오. 다른 도구로 구축한 클러스터에서는 대신 `hpcha-tui adopt`를 실행하십시오.',
    },
  },
} satisfies AdviceByCode;
