#!/bin/sh
# Limits the memory, CPU time and tasks of each user's login sessions (docs/configure/login.md#limits-on-the-controllers).
# root, SSH-USER and the account that runs this through sudo are exempt.
# usage: check|apply MEMORY-PERCENT CPU-PERCENT TASKS SSH-USER
set -eu
mode=$1 memory=$2 cpu=$3 tasks=$4 ssh_user=$5
units=/etc/systemd/system
# This name sorts before the files of `systemctl set-property`, so that an administrator can change one user's limits.
name=20-hpcha.conf
pending=/run/hpcha-login-limits.pending

limits() {
  echo '# Written by hpcha-tui (phase 0) from login_limits.'
  echo '[Slice]'
  [ "$memory" = 100 ] || printf 'MemoryMax=%s%%\nMemorySwapMax=1G\n' "$memory"
  quota=$((cpu * $(getconf _NPROCESSORS_ONLN)))
  [ "$cpu" = 100 ] || echo "CPUQuota=$((quota < 100 ? 100 : quota))%"
  # Any weight makes the kernel share the CPUs by slice, so all users together cannot starve the services.
  echo 'CPUWeight=20'
  echo "TasksMax=$tasks"
}

exemption() { echo "# Written by hpcha-tui (phase 0). It hides user-.slice.d/$name from this account."; }

write() {
  directory=$units/$1.slice.d
  ! "$2" | cmp -s - "$directory/$name" || return 0
  [ "$mode" = apply ] || exit 1
  touch "$pending"
  mkdir -p "$directory"
  "$2" >"$directory/$name.new"
  sync "$directory/$name.new"
  mv "$directory/$name.new" "$directory/$name"
}

# A limit below the current usage would kill processes. Such a user gets it at the next boot.
spare_large_sessions() {
  limit=$(($(getconf _PHYS_PAGES) * $(getconf PAGESIZE) / 100 * memory))
  slices=$(systemctl list-units --plain --no-legend --state=active 'user-*.slice')
  for slice in $(echo "$slices" | cut -d ' ' -f 1); do
    used=$(systemctl show --value --property=MemoryCurrent "$slice")
    case $used in '' | *[!0-9]*) continue ;; esac
    [ "$used" -le "$limit" ] || systemctl set-property --runtime "$slice" MemoryMax=infinity MemorySwapMax=infinity
  done
}

ssh_uid=$(getent passwd "$ssh_user" | cut -d: -f3)
for uid in 0 $ssh_uid ${SUDO_UID:-}; do write "user-$uid" exemption; done
if [ "$mode" = apply ] && ! limits | cmp -s - "$units/user-.slice.d/$name"; then spare_large_sessions; fi
write user- limits
[ -e "$pending" ] || exit 0
[ "$mode" = apply ] || exit 1
systemctl daemon-reload
rm "$pending"
