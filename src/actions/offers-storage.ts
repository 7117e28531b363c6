// What can be done about databases and volumes beside bringing them back, as data.

import type {ActionOffer} from '../core/action-offer.ts';
import {siteOffers} from './offers-site.ts';

export const storageOffers = [
  {
    id: 'restart-galera',
    title: {en: 'restart Galera, rolling', ko: 'Galera 순차 재시작'},
    explain: {
      en: 'Restarts every database node one at a time behind a gate; the owner of the address comes last.',
      ko: '모든 데이터베이스 노드를 한 대씩 상태를 확인하며 재시작합니다. 주소를 가진 노드는 마지막입니다.',
    },
    danger: 'disruptive',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'resolve-split-brain',
    title: {en: 'choose a database history', ko: '데이터베이스 이력 선택'},
    explain: {
      en: 'After a split brain: shows both sides; with --keep the others are put aside and receive a full copy.',
      ko: '스플릿 브레인 후 양쪽을 보여 주고, --keep으로 고르면 나머지는 따로 보관하고 전체 사본을 받습니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'keep',
        kind: 'text',
        title: {en: 'controller, or first characters of the uuid, that lives', ko: '남길 컨트롤러 또는 uuid의 앞 글자'},
        required: false,
      },
    ],
  },
  {
    id: 'heal-gluster',
    title: {en: 'heal the volume', ko: '볼륨 치유'},
    explain: {
      en: 'Starts bricks that lack a process, heals, and waits until nothing is pending.',
      ko: '프로세스가 없는 브릭을 시작하고 치유하며, 남은 것이 없을 때까지 기다립니다.',
    },
    danger: 'safe',
    services: ['glusterfs'],
    fields: [],
  },
  {
    id: 'settle-gluster-entry',
    title: {en: 'settle a split-brain entry', ko: '스플릿 브레인 항목 해결'},
    explain: {
      en: 'Keeps one controller’s copy of an entry that is in split brain; the other copies are overwritten.',
      ko: '스플릿 브레인 항목에서 한 컨트롤러의 사본을 남기고 나머지를 덮어씁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'path',
        kind: 'text',
        title: {en: 'path from the root of the volume', ko: '볼륨 최상위부터의 경로'},
        required: true,
      },
      {name: 'keep', kind: 'controller', title: {en: 'whose copy lives', ko: '남길 사본의 컨트롤러'}, required: true},
    ],
  },
  {
    id: 'replace-brick',
    title: {en: 'take in a replaced disk', ko: '교체한 디스크 받아들이기'},
    explain: {
      en: 'Takes an empty disk at the same place as a brick again and fills it from the other copies.',
      ko: '같은 자리의 빈 디스크를 브릭으로 다시 받아들이고 다른 사본으로 채웁니다.',
    },
    danger: 'destructive',
    services: ['glusterfs'],
    fields: [
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'whose disk was replaced', ko: '디스크를 교체한 컨트롤러'},
        required: true,
      },
    ],
  },
  ...siteOffers,
  {
    id: 'adopt',
    title: {en: 'take the cluster over', ko: '클러스터 인수'},
    explain: {
      en: 'Brings a running cluster that others built under this program, service by service; says before what would be lost.',
      ko: '다른 방법으로 구축되어 운영 중인 클러스터를 서비스별로 인수합니다. 잃게 될 것은 미리 알려 줍니다.',
    },
    danger: 'disruptive',
    services: [],
    fields: [],
  },
] as const satisfies readonly ActionOffer[];
