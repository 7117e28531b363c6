// Korean translations of the phrases about revisions of the configuration, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const revisionsPhrases = definePhrases(() => ({
  'the configuration and the files that it refers to exceed 720 KiB when compressed':
    '설정과 설정이 참조하는 파일의 압축 크기가 720 KiB를 넘습니다',
  'write the compute nodes as ranges, and move the sources under files into a directory':
    '계산 노드를 범위로 쓰고, files의 원본은 디렉터리로 묶으십시오',
  'the stored revision is damaged, or was written by a newer version of hpcha-tui':
    '저장된 리비전이 손상되었거나 더 새로운 버전의 hpcha-tui가 기록한 것입니다',
  'the stored revision has settings that this version of hpcha-tui does not know':
    '저장된 리비전에 이 버전의 hpcha-tui가 모르는 설정이 있습니다',
  'use the version that applied it, or a newer one': '그 리비전을 적용한 버전이나 더 새로운 버전을 사용하십시오',
  'the cluster has no revision {number}': '클러스터에 리비전 {number}이(가) 없습니다',
  revision: '리비전',
  'applied at': '적용 시각',
  'applied by': '적용한 사람',
  changes: '변경 내용',
  'store the configuration as revision {revision}': '설정을 리비전 {revision}(으)로 저장',
  'record the revision on the hosts': '각 호스트에 리비전 기록',
  'set aside the revisions of an earlier cluster': '이전 클러스터의 리비전을 따로 보관',
  'store the revisions': '리비전 저장',
  'record which hosts lack the revision': '리비전이 적용되지 않은 호스트 기록',
  'the revisions on {hosts} could not be read': '{hosts}의 리비전을 읽지 못했습니다',
  'the controllers have no revision of the configuration yet': '컨트롤러에 아직 설정 리비전이 없습니다',
  'run hpcha-tui setup with the file that the cluster was set up from':
    '클러스터를 구성할 때 사용한 파일로 hpcha-tui setup을 실행하십시오',
  'the first revision': '첫 리비전',
  'only comments, layout or ssh settings': '주석, 서식 또는 ssh 설정만 변경',
  'revision {revision}': '리비전 {revision}',
  '{to} has the same settings as revision {from}.': '{to}의 설정은 리비전 {from}의 설정과 같습니다.',
  'From revision {from} to {to}:': '리비전 {from} → {to}:',
  'The file lacks changes of the cluster. Run: hpcha-tui config pull':
    '클러스터의 변경 중 이 파일에 없는 것이 있습니다. 다음을 실행하십시오: hpcha-tui config pull',
  'to get a first copy, name a controller or the VIP: hpcha-tui config pull USER@HOST':
    '처음 가져올 때는 컨트롤러나 VIP를 지정하십시오: hpcha-tui config pull USER@HOST',
  'omit the host to merge into this file, or replace it with --force':
    '이 파일에 병합하려면 호스트를 생략하고, 교체하려면 --force를 지정하십시오',
  'You have changed {name} too. It now has the value of the cluster, and yours is in the .before file.':
    '{name}은(는) 내 파일에서도 바뀌었습니다. 클러스터의 값을 반영했으며, 내 값은 .before 파일에 있습니다.',
  'Get {path} from {author}. It is too large for a revision, or outside the directory of the file.':
    '{path} 파일은 {author}에게서 받으십시오. 리비전에 담기에 너무 크거나 설정 파일의 디렉터리 밖에 있습니다.',
  'Set the shell variables {names}. --variables FILE writes their values.':
    '다음 셸 변수를 설정하십시오: {names}. --variables FILE로 값을 파일에 저장할 수 있습니다.',
  'The merged file has errors. Run: hpcha-tui config check':
    '병합한 파일에 오류가 있습니다. 다음을 실행하십시오: hpcha-tui config check',
  '{path} has the settings of revision {revision}. To apply them, run: hpcha-tui setup':
    '{path}에 리비전 {revision}의 설정을 가져왔습니다. 적용하려면 다음을 실행하십시오: hpcha-tui setup',
  '{path} is up to date with revision {revision}.': '{path}에 리비전 {revision}까지 반영되어 있습니다.',
  'choose another file for --variables': '--variables에 다른 파일을 지정하십시오',
  'The file was not changed.': '파일이 바뀌지 않았습니다.',
  'Your edit was not applied. It is saved in {path}.': '편집한 내용은 적용되지 않았으며 {path}에 저장되어 있습니다.',
  'the editor has failed; nothing was applied': '편집기가 실패하여 아무것도 적용하지 않았습니다',
  'set VISUAL or EDITOR to another editor': 'VISUAL 또는 EDITOR에 다른 편집기를 지정하십시오',
  'the file was changed while the editor was open': '편집기가 열려 있는 동안 파일이 바뀌었습니다',
  'write the keys and units for catching up': '따라잡기에 쓰는 키와 유닛 작성',
  'write the programs that watch the revision': '리비전을 감시하는 프로그램 작성',
  'drain {nodes} until they have caught up': '따라잡을 때까지 {nodes} 드레인',
  'resume the nodes that have caught up': '따라잡은 노드 재개',
  'let the controllers that have caught up serve again': '따라잡은 컨트롤러의 서비스 재개 허용',
  'Nothing. A node that is down now keeps the old keys until the next setup.':
    '없음. 지금 중단된 노드는 다음 setup까지 이전 키를 유지합니다.',
}));
