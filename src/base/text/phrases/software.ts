// The phrases about the users' software and the site's own packages.

export const softwarePhrases = () =>
  ({
    '{path} is not on a shared file system that all hosts mount':
      '{path}은(는) 모든 호스트가 마운트하는 공유 파일 시스템에 있지 않습니다',
    'use a directory on the Gluster volume, or on a file system in storage.mounts with hosts: all':
      'Gluster 볼륨이나 storage.mounts에서 hosts: all인 파일 시스템의 디렉터리를 사용하십시오',
    'a colon separates the directories of MODULEPATH': '콜론은 MODULEPATH의 디렉터리를 구분하는 문자입니다',
    'use another path': '다른 경로를 사용하십시오',
    '{path} is on shared storage': '{path}은(는) 공유 스토리지에 있습니다',
    'use a directory on the local disk of the nodes': '노드의 로컬 디스크에 있는 디렉터리를 사용하십시오',
    '{file} is not named NAME_VERSION_ARCHITECTURE.deb':
      '{file}의 이름이 NAME_VERSION_ARCHITECTURE.deb 형식이 아닙니다',
    'it has several files of the package {name}': '{name} 패키지의 파일이 여러 개 있습니다',
    'it contains no package': '패키지가 없습니다',
    "offer the site's packages to apt": '사이트의 패키지를 apt 소스로 등록',
    'define the command module in every bash': '모든 bash에 module 명령 정의',
    "link Slurm's commands into /usr/local/bin": 'Slurm 명령을 /usr/local/bin에 링크',
    "remove unused settings of the users' software": '사용하지 않는 사용자 소프트웨어 설정 제거',
    'the packages of {hosts} could not be read': '{hosts}의 패키지를 읽을 수 없습니다',
    '{name} is missing on {hosts}; run hpcha-tui setup':
      '{hosts}에 {name}이(가) 없습니다. hpcha-tui setup을 실행하십시오',
    'the hosts have different versions of {name}; run hpcha-tui upgrade':
      '호스트마다 {name}의 버전이 다릅니다. hpcha-tui upgrade를 실행하십시오',
    kind: '종류',
    name: '이름',
    version: '버전',
    hosts: '호스트',
    package: '패키지',
    module: '모듈',
    'create the module tree': '모듈 트리 생성',
    'Apptainer is not installed, because Debian 12 and Ubuntu 22.04 have no package of it':
      'Debian 12와 Ubuntu 22.04에는 Apptainer 패키지가 없으므로 설치하지 않습니다',
    "put Apptainer's own .deb file into the directory packages.local, and add apptainer to software.packages":
      'Apptainer의 .deb 파일을 packages.local 디렉터리에 넣고 software.packages에 apptainer를 추가하십시오',
  }) as const;
