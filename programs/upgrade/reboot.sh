#!/bin/sh
# Decides whether this host needs a reboot, and performs it. MARKER holds the ID of the boot that must end, so a repeated
# request never reboots a host twice.
# usage: reasons                          prints what only a reboot would load, one word per line
#        mark-if-current FILE with-reboot|packages  creates FILE if nothing is to be installed or, with-reboot, loaded
#        decide MARKER always|if-needed
#        is-done MARKER
#        request MARKER
#        after-run SECONDS                reboots that long after the cluster lock was released
set -eu
export LC_ALL=C
boot_id=/proc/sys/kernel/random/boot_id

# Jobs and login sessions are left out, because their programs are replaced when they finish.
outdated_services() {
  ps --ppid 1 -o pid=,uid=,unit:200=,comm= | awk '$2 < 1000 && $3 ~ /\.(service|mount)$/ && $3 !~ /^user@/ && $4 != "slurmstepd" { print $1, $4 }' |
    while read -r pid name; do
      if timeout 5 grep -qsE ' r.xp .* (/usr)?/(lib[^/]*|s?bin)/.* \(deleted\)$' "/proc/$pid/maps"; then echo "$name"; fi
    done
}

reasons() {
  {
    # Debian creates the flag below only if unattended-upgrades is installed.
    find /boot -maxdepth 1 -name 'vmlinuz-*' -newerct "@$(awk '$1 == "btime" { print $2 }' /proc/stat)" -printf '%f\n' 2>/dev/null || true
    [ ! -e /run/reboot-required ] || grep -s . /run/reboot-required.pkgs || echo reboot-required
    outdated_services | sort
  } | awk '!seen[$0]++'
}

is_done() { [ ! -e "$1" ] || [ "$(cat "$1")" != "$(cat $boot_id)" ]; }

schedule() {
  systemctl is-active --quiet hpcha-reboot.service || systemd-run --quiet --collect --unit=hpcha-reboot sh -c "$1; systemctl reboot"
}

case $1 in
  reasons) reasons ;;
  mark-if-current)
    changes=$(apt-get --simulate --no-install-recommends dist-upgrade)
    if echo "$changes" | grep -qE '^(Inst|Conf|Remv) '; then exit 0; fi
    [ "$3" != with-reboot ] || [ -z "$(reasons)" ] || exit 0
    mkdir -p "${2%/*}"
    : >"$2"
    echo 'up to date'
    ;;
  decide)
    why=$(reasons | paste -sd ' ')
    rm -f "$2"
    [ "$3" = always ] || [ -n "$why" ] || exit 0
    # The host then reports that it waits for a reboot.
    [ -n "$why" ] || touch /run/reboot-required
    mkdir -p "${2%/*}"
    cat $boot_id >"$2"
    sync -f "$2"
    echo "$why"
    ;;
  is-done) is_done "$2" ;;
  request) is_done "$2" || schedule 'sleep 3' ;;
  after-run) schedule "flock /run/hpcha/op.lock true; sleep $2" ;;
esac
