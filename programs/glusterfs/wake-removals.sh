# Resumes deletes and renames that wait on the local brick for a client that has disconnected
# (docs/volume-repair.md#deletes-that-hang). It needs bash, and runs as root until it is stopped.
# shellcheck shell=bash
#
# usage: BRICK_HOST BRICK_PATH RUN_DIRECTORY
#
# A brick delays the removal of a file until other clients have unlocked it. GlusterFS 9.2 to 11.1 resume the removal
# only on an unlock request, and not when they release the locks of a disconnected client. The brick logs each lock
# that it releases, so this script locks and unlocks each of those files once.
set -u
export LC_ALL=C
umask 077
host=$1 brick=$2 work=$3/gluster-wake
view=$work/view
brick_log=/var/log/glusterfs/bricks/$(printf %s "${brick#/}" | tr / -).log

# The replicate translator takes a lock around fsync. With one subvolume, and under names of its own, it neither
# conflicts with the volume's locks nor marks anything as pending. A negative client PID stands for an internal process,
# whose locks do not queue behind the removal.
start_view() {
  local tls=off
  [ ! -e /var/lib/glusterd/secure-access ] || tls=on
  printf '%s\n' 'volume hpcha-brick' 'type protocol/client' "option remote-host $host" \
    "option remote-subvolume $brick" 'option transport-type socket' 'option ping-timeout 10' \
    'option client-bind-insecure off' "option transport.socket.ssl-enabled $tls" end-volume \
    'volume hpcha-wake' 'type cluster/replicate' 'option eager-lock off' 'option post-op-delay-secs 0' \
    'subvolumes hpcha-brick' end-volume >"$work/view.vol"
  glusterfs --no-daemon --aux-gfid-mount --client-pid=-100 --log-level=ERROR --log-file="$work/view.log" \
    --volfile="$work/view.vol" "$view" </dev/null >&2 &
  view_pid=$!
}

view_works() { grep -qF " $view fuse" /proc/mounts && timeout -k 1 10 stat -- "$view/" >/dev/null 2>&1; }

lock_and_unlock() {
  local gfid deadline=$((SECONDS + 30))
  # A brick that is down has no waiting removals.
  pgrep -x glusterfsd >/dev/null || return 0
  start_view
  until view_works || [ $SECONDS -ge $deadline ]; do sleep 0.2; done
  if view_works; then
    for gfid; do
      # This may fail, because a resumed removal deletes the file.
      timeout -k 1 60 sync -- "$view/.gfid/$gfid" 2>/dev/null
    done
    echo "resumed any removal that waited for a disconnected client (files: $#)"
  else
    echo "cannot read the brick $host:$brick; see $work/view.log" >&2
  fi
  umount -l "$view" 2>/dev/null
  kill "$view_pid" 2>/dev/null
  wait "$view_pid"
}

# A run that was killed may have left its view behind.
umount -l "$view" 2>/dev/null
mkdir -p "$view"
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
