# Disables or purges one packaged service.
# usage: check|apply disable UNIT...
#        check|apply purge PACKAGE...
set -eu
export LC_ALL=C
mode=$1 verb=$2
shift 2
needed() { [ "$mode" = apply ] || exit 1; }

if [ "$verb" = disable ]; then
  for unit; do
    links=$(find /etc/systemd/system -path "*.wants/$unit")
    state=$(systemctl show --property=ActiveState --value "$unit")
    [ -n "$links" ] || [ "$state" != inactive ] || [ -L "/run/systemd/system/$unit" ] || continue
    needed
    find /etc/systemd/system -path "*.wants/$unit" -delete
    [ "$state" = inactive ] || systemctl stop "$unit"
    # The bricks and the self-heal daemon outlive glusterd.
    [ "$unit" != glusterd.service ] || pkill -f '^/usr/sbin/glusterfs(d | .*--process-name glustershd)' || [ $? -eq 1 ]
    if systemctl is-failed --quiet "$unit"; then systemctl reset-failed "$unit"; fi
    systemctl unmask --runtime --quiet "$unit"
  done
  exit 0
fi

# dpkg-query exits with 1 if a pattern matches nothing.
known=$(dpkg-query -W -f '${db:Status-Status} ${binary:Package}\n' "$@" 2>/dev/null) || [ $? -eq 1 ]
installed=$(printf '%s\n' "$known" | awk 'NF == 2 && $1 != "not-installed" {print $2}')
[ -n "$installed" ] || exit 0
needed
# If this file exists, removing Debian's slurmctld cancels every job of the cluster. It outlives the daemon.
case $installed in *slurmctld*) rm -f /run/slurmctld.pid ;; esac
# apt would also remove the site's packages that depend on these. dpkg refuses instead.
printf '%s\n' "$installed" | DEBIAN_FRONTEND=noninteractive xargs dpkg --purge
