#!/bin/sh
# Kills the sessions and all other processes of users, and keeps systemd from starting their services at boot.
# usage: check|kill NAME...
set -eu
mode=$1
shift

# A zombie, or a process with a pending SIGKILL that waits for a hung mount, runs none of the user's code again.
is_alive() {
  processes=$(ps -U "$1" -o stat=,pending=) || [ $? = 1 ] || exit 2
  printf '%s' "$processes" | grep -qvE '^Z|[13579bdf]..$'
}

for name; do
  uid=$(getent passwd "$name" | cut -d: -f3)
  [ -n "$uid" ] || continue
  linger=/var/lib/systemd/linger/$name
  [ -e "$linger" ] || is_alive "$uid" || continue
  [ "$mode" = kill ] || exit 1
  if [ "$uid" -lt 1000 ] || [ "$uid" = 65534 ] || [ "$uid" = "${SUDO_UID:-}" ]; then
    echo "$name is a system account here, or the account that hpcha-tui logs in as." >&2
    exit 1
  fi
  rm -f "$linger"
  # The slice also has the processes that run under other UIDs, such as those of rootless containers.
  ! systemctl is-active --quiet "user-$uid.slice" || systemctl stop --no-block "user-$uid.slice"
  # The kernel signals all processes of the caller in one pass, so none escapes by forking.
  setpriv --reuid "$uid" --regid 65534 --clear-groups sh -c 'kill -KILL -1' || ! is_alive "$uid"
done
