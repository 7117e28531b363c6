# What the probe user's job does on a compute node. It follows stage.sh, and stops at the first failure.
# usage: run|srun home|no-home SLURM-BIN
# shellcheck shell=sh
kind=$1 home=$2 bin=$3
export LC_ALL=C
mark job "$SLURM_JOB_ID"
stage account id -un || exit 1
login_shell -lc || exit 1
[ "$home" != home ] || store_file node || exit 1
# shellcheck disable=SC2016
stage scratch sh -c 'file=$(mktemp) && echo test >"$file"; status=$?; rm -f "$file"; exit $status' || exit 1
# shellcheck disable=SC2034 # stage reads it.
limit=20
[ "$kind" != run ] || stage step "${bin}srun" true || exit 1
mark finished
