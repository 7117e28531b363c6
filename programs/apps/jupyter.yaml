title: {en: Jupyter notebook, ko: Jupyter 노트북}
serve: http
needs: [jupyter-lab|jupyter-notebook]
fields:
  hours: {label: {en: Hours, ko: 시간}, type: number, default: 2, min: 1, max: 72}
  cores: {label: {en: Cores, ko: 코어 수}, type: number, default: 1, min: 1, max: 256}
  memory: {label: {en: 'Memory, such as 4G', ko: '메모리(예: 4G)'}, optional: true}
  gpus: {label: GPU, type: number, min: 1, max: 16, optional: true}
slurm: {timeLimit: '{hours}h', cpusPerTask: '{cores}', memory: '{memory}', gpus: '{gpus}'}
script: |
  # Kernels talk over sockets too: their ports would show every output to all users of the node.
  export JUPYTER_RUNTIME_DIR=$PRIVATE
  for app in NotebookApp ServerApp; do
    set -- "$@" "--$app.sock=$SOCKET" "--$app.base_url=$BASE_PATH" "--$app.token=" "--$app.allow_remote_access=True"
  done
  exec "$(command -v jupyter-lab || echo jupyter-notebook)" --no-browser --KernelManager.transport=ipc "$@"
