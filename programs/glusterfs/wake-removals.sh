# Resumes deletes and renames that wait on the local brick for a client that has disconnected
# (docs/development/volume.md#deletes-that-hang). It needs bash, and runs as root until it is stopped.
# shellcheck shell=bash
#
# usage: VOLUME BRICK_PATH EXECUTABLE
#
# A brick delays the removal of a file until other clients have unlocked it. GlusterFS 9.2 to 11.1 resume the removal
# only on an unlock request, and not when they release the locks of a disconnected client. The brick logs each lock
# that it releases, so the helper `repair-bricks` locks and unlocks each of those files once.
set -u
export LC_ALL=C
volume=$1 brick=$2 executable=$3
brick_log=/var/log/glusterfs/bricks/$(printf %s "${brick#/}" | tr / -).log

lock_and_unlock() {
  # A brick that is down has no waiting removals.
  pgrep -x glusterfsd >/dev/null || return 0
  printf '%s\0' "$@" | HPCHA_TASK=wake HPCHA_VOLUME=$volume "$executable" helper repair-bricks
}

declare -A files=()
# The last lines of the log cover a restart of this script. The locks of one client are logged together.
while :; do
  if [ ${#files[@]} = 0 ]; then read -r gfid; else read -rt 0.5 gfid; fi
  status=$?
  if [ $status = 0 ]; then
    [ ! -f "$brick/.glusterfs/${gfid:0:2}/${gfid:2:2}/$gfid" ] || files[$gfid]=1
  elif [ $status -gt 128 ]; then
    lock_and_unlock "${!files[@]}"
    files=()
  else
    echo "cannot follow $brick_log" >&2
    exit 1
  fi
done < <(tail -n 100 -F -- "$brick_log" 2>/dev/null |
  sed -unE 's/.*:pl_inodelk_log_cleanup\] [^ ]+ releasing lock on ([0-9a-f-]{36}) held by .*/\1/p')
