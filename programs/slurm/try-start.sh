#!/bin/sh
# Starts a scratch slurmctld with the files on stdin, and fails with Slurm's errors if it exits. Each file starts with
# the line `#hpcha-file NAME`. The daemon has its own state directory and no network, so it cannot reach the cluster.
# usage: SLURMCTLD SCONTROL ETC-DIRECTORY
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
awk -v dir="$work" '/^#hpcha-file / {file = dir "/" $2; printf "" >file; next} {print >file}'
mkdir "$work/state"
printf 'StateSaveLocation=%s/state\nSlurmctldPidFile=%s/pid\n' "$work" "$work" >>"$work/slurm.conf"
chown -R slurm "$work"

# shellcheck disable=SC2016
SLURM_CONF=$work/slurm.conf timeout 90 unshare --mount --net --pid --fork --kill-child --mount-proc sh -euc '
  work=$4
  # Slurm 20.11 reads the script only from its configuration directory.
  if [ -e "$work/job_submit.lua" ] && [ -d "$3" ]; then
    cp -aL "$3" "$work/etc"
    cp -p "$work/job_submit.lua" "$work/etc/"
    mount --bind "$work/etc" "$3"
  fi
  # getaddrinfo returns nothing to listen on if 127.0.0.1 is the only address.
  ip link set lo up
  ip address add 127.0.0.2/8 dev lo
  { "$1" -D || echo "exit code $?"; : >"$work/exited"; } &
  until [ -e "$work/exited" ]; do
    ! "$2" show config >/dev/null 2>&1 || exit 0
    ! grep -q "fatal:" "$work/log" || break
    sleep 0.2
  done
  exit 1' hpcha-try "$1" "$2" "$3" "$work" >"$work/log" 2>&1 && exit 0

echo "$("$1" -V) does not start with these settings; no Slurm file was changed:"
# A scratch daemon always complains about its empty state directory and about the missing mail program.
{ grep -E 'error:|fatal:|invalid' "$work/log" | grep -viE 'state (save )?file|_state|MailProg|default partition|pmix|be lost' ||
  tail -n 5 "$work/log"; } | tail -n 8 | sed "s|$work/||g"
exit 1
