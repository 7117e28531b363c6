// The refusals and notices about the site's own packages.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const softwareRecords = defineFindings({
  LocalPackagesUnusable: refusal({
    en: [
      'The directory {directory} in packages.local cannot be used: {why}.',
      'Put one .deb file of each package into that directory, and nothing else.',
    ],
    ko: [
      'packages.local의 디렉터리 {directory}을(를) 사용할 수 없습니다: {why}.',
      '이 디렉터리에는 패키지마다 .deb 파일을 하나씩만 두고 다른 파일은 두지 마십시오.',
    ],
  }),
  LocalPackagesSkipped: notice({
    en: [
      'The directory {directory} in packages.local cannot be used: {why}. The hosts keep the packages that they were given before.',
      'To give them new packages, correct the directory and run setup again.',
    ],
    ko: [
      'packages.local의 디렉터리 {directory}을(를) 사용할 수 없습니다: {why}. 호스트는 이전에 받은 패키지를 유지합니다.',
      '새 패키지를 배포하려면 디렉터리를 수정하고 setup을 다시 실행하십시오.',
    ],
  }),
  LocalSlurmIncomplete: refusal({
    en: [
      "The directory {directory} has some of SchedMD's Slurm packages, but not {names}.",
      'Copy those packages from the same build into the directory.',
    ],
    ko: [
      '디렉터리 {directory}에 SchedMD의 Slurm 패키지가 일부만 있습니다. 없는 패키지: {names}.',
      '같은 빌드의 해당 패키지를 이 디렉터리에 복사하십시오.',
    ],
  }),
  LocalSlurmDiffers: refusal({
    en: [
      'packages.local has {wanted}, but {installed} is installed on {hosts}. Only a newer version of the installed packages in the same series can replace them.',
      'Put packages of {installed} into the directory, or take the Slurm packages out of it. On a host that is not in the cluster yet, remove its Slurm.',
    ],
    ko: [
      'packages.local에는 {wanted}이(가) 있지만 {hosts}에는 {installed}이(가) 설치되어 있습니다. 설치된 패키지는 같은 계열의 새 버전으로만 교체할 수 있습니다.',
      '디렉터리에 {installed} 패키지를 두거나 Slurm 패키지를 빼십시오. 아직 클러스터에 속하지 않은 호스트라면 그 호스트의 Slurm을 제거하십시오.',
    ],
  }),
  LocalSlurmMissing: refusal({
    en: [
      "Some hosts have SchedMD's Slurm packages, but {hosts} would have the distribution's.",
      'Put the slurm-smd packages that the cluster runs into a directory, and name it in packages.local.',
    ],
    ko: [
      '일부 호스트에는 SchedMD의 Slurm 패키지가 있지만 {hosts}은(는) 배포판의 패키지를 쓰게 됩니다.',
      '클러스터에서 실행 중인 slurm-smd 패키지를 디렉터리에 모으고 packages.local에 지정하십시오.',
    ],
  }),
});
