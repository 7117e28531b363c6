title: {en: Shell on a node, ko: 계산 노드 셸}
serve: terminal
fields:
  hours: {label: {en: Hours, ko: 시간}, type: number, default: 2, min: 1, max: 72}
  cores: {label: {en: Cores, ko: 코어 수}, type: number, default: 1, min: 1, max: 256}
  memory: {label: {en: 'Memory, such as 4G', ko: '메모리(예: 4G)'}, optional: true}
  gpus: {label: GPU, type: number, min: 1, max: 16, optional: true}
  image: {label: {en: Container image, ko: 컨테이너 이미지}, type: image, optional: true}
slurm: {timeLimit: '{hours}h', cpusPerTask: '{cores}', memory: '{memory}', gpus: '{gpus}'}
script: |
  [ -z "$image" ] || exec apptainer shell ${gpus:+--nv} "$image"
  exec "$SHELL" -l
