// The forms of the actions on the Gluster volume.

import type {ActionForm} from '../../core/action-form.ts';

export const glusterForms = [
  {
    id: 'heal-gluster',
    title: {en: 'heal the volume', ko: '볼륨 자가 복구'},
    explain: {
      en: 'Start stopped Gluster bricks, repair entries that return EIO, and wait while self-heal makes progress.',
      ko: '중지된 Gluster 브릭을 시작하고 EIO를 반환하는 항목을 복구한 뒤, 자가 복구(heal)가 진행되는 동안 기다립니다.',
    },
    danger: 'safe',
    services: ['glusterfs'],
    fields: [
      {
        name: 'full',
        kind: 'flag',
        title: {
          en: 'compare all files, and restore those that a brick has lost',
          ko: '모든 파일을 비교해 브릭에서 사라진 파일 복원',
        },
        required: false,
      },
    ],
  },
  {
    id: 'settle-gluster-entry',
    title: {en: 'resolve a split-brain file', ko: '스플릿 브레인 파일 해결'},
    explain: {
      en: 'Resolve a Gluster file in split-brain by keeping one replica. The other replicas are saved, then overwritten.',
      ko: '스플릿 브레인 상태인 Gluster 파일에서 복제본 하나를 유지합니다. 나머지 복제본은 보관한 뒤 덮어씁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'path',
        kind: 'text',
        title: {en: 'path relative to the volume root', ko: '볼륨 최상위 기준 경로'},
        required: true,
      },
      {
        name: 'keep',
        kind: 'controller',
        title: {en: 'controller whose replica is kept', ko: '복제본을 유지할 컨트롤러'},
        required: true,
      },
    ],
  },
  {
    id: 'replace-brick',
    title: {en: 'rebuild a replaced brick', ko: '교체한 브릭 재구성'},
    explain: {
      en: 'Rebuild a Gluster brick from the other replicas after its disk was replaced with an empty one at the same path.',
      ko: '같은 경로의 디스크를 빈 디스크로 교체한 뒤 다른 복제본으로 Gluster 브릭을 재구성합니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'controller whose disk was replaced', ko: '디스크를 교체한 컨트롤러'},
        required: true,
      },
    ],
  },
] as const satisfies readonly ActionForm[];
