# Restores Slurm's state from a database dump. The functions of snapshot.sh and restore-parts.sh come before this text.
# It needs bash.
# usage: DUMP-DIRECTORY STATE-DIRECTORY MOUNT-OF-THE-STATE MOUNT-OF-THE-VOLUME
# shellcheck shell=bash disable=SC2034
set -euo pipefail
shopt -s inherit_errexit
umask 077
fetched=$1 state=$2 state_mount=$3 volume=$4
stamp=$(now)
slurm --if-present
