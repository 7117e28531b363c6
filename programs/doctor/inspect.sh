#!/bin/sh
# Prints what `doctor` needs to know about this host, one fact per line. It changes nothing. A fact that cannot be
# measured is left out, and `doctor` reports it as not checked.
# usage: BRICK-PATH|'' OWN-ADDRESS VIP|'' 'PACKAGE...' NAME=ADDRESS...
export LC_ALL=C
brick=$1 own=$2 vip=$3 packages=$4
shift 4
has_block() { grep -qs '^# BEGIN hpcha cluster' "$1"; }
has_block /etc/hosts && echo deployed

if [ -n "$brick" ]; then
  while [ ! -e "$brick" ]; do brick=$(dirname "$brick"); done
  mount=$(findmnt -fno TARGET -T "$brick") && echo "brick-mount $mount"
  # A file that is opened with O_TMPFILE has no name, and disappears when it is closed.
  timeout 10 perl -MIO::Handle -MFcntl -e '
    sub now { open my $uptime, "<", "/proc/uptime" or die "$!\n"; return (split " ", <$uptime>)[0] }
    sysopen my $file, "/var/lib", O_RDWR | O_DIRECTORY | 020000000, 0600 or die "$!\n";
    my ($start, $count) = (now(), 0);
    until ($count >= 200 || now() - $start > 1) { syswrite($file, "x" x 4096) && $file->sync or die "$!\n"; $count++ }
    printf "fsync %.1f\n", (now() - $start) * 1000 / $count'
fi

for host; do echo "name ${host%=*} $(timeout 3 getent ahostsv4 "${host%=*}" | awk 'NR == 1 {print $1}')"; done
if [ ! -e /etc/cloud/cloud-init.disabled ] && ! has_block /etc/cloud/templates/hosts.debian.tmpl &&
  grep -qsiE '^manage_etc_hosts: *["'\'']?(true|yes|template)' /etc/cloud/cloud.cfg /etc/cloud/cloud.cfg.d/*.cfg /var/lib/cloud/instance/*cloud-config.txt; then
  echo hosts-rewritten
fi

synchronized=$(timeout 3 timedatectl show --property=NTPSynchronized --value) && echo "synchronized $synchronized"
sockets=$(ss -Hltnp) && echo sockets-read && echo "$sockets" | sed -nE 's/^LISTEN +[0-9]+ +[0-9]+ +([^ ]*:[0-9]+) .*users:\(\("([^"]*)".*/listener \1 \2/p'

if [ -x /usr/bin/unattended-upgrade ] && [ "$(apt-config dump --format %v APT::Periodic::Unattended-Upgrade | tr -d 0)" ] &&
  ! apt-config dump --format %v%n Unattended-Upgrade::Package-Blacklist | grep -q mariadb; then
  echo restarts unattended-upgrades
fi
[ ! -x /usr/sbin/needrestart ] || [ -e /etc/needrestart/conf.d/hpcha.conf ] || echo restarts needrestart

if changelog=$(zcat /usr/share/doc/munge/changelog.Debian.gz 2>/dev/null); then
  case $changelog in *CVE-2026-25506*) echo munge-changelog fixed ;; *) echo munge-changelog unfixed ;; esac
fi
# Galera starts its state transfer scripts through the shell.
if grep -qsx 'mariadbd (enforce)' /sys/kernel/security/apparmor/profiles && ! grep -qsE '^[^#]*/(dash|sh) .*x,' /etc/apparmor.d/mariadbd /etc/apparmor.d/local/mariadbd; then
  echo sst-denied
fi

echo "version kernel $(uname -r)"
[ ! -r /sys/module/nvidia/version ] || echo "version nvidia-driver $(cat /sys/module/nvidia/version)"
# shellcheck disable=SC2086 # The list is split into package names.
dpkg-query -W -f 'version ${Package} ${Version} ${db:Status-Status}\n' $packages 2>/dev/null | sed -n 's/ installed$//p'

# The network is measured only from a controller that has its configured address.
device=$(ip -o -4 address show to "$own/32" | awk '{print $2; exit}')
[ -n "$vip" ] && [ -n "$device" ] && command -v ping >/dev/null || exit 0
mtu=$(ip -o link show "$device" | sed -nE 's/.* mtu ([0-9]+) .*/\1/p')
for host; do
  [ "${host#*=}" != "$own" ] || continue
  (
    fastest=$(ping -qn -c 3 -i 0.2 -W 1 "${host#*=}" | sed -nE 's|^rtt .* = ([0-9.]+)/.*|\1|p')
    [ -n "$fastest" ] || exit 0
    ping -qn -c 2 -i 0.2 -W 1 -M 'do' -s $((mtu - 28)) "${host#*=}" >/dev/null 2>&1 && fits=yes || fits=no
    echo "link ${host%=*} $fastest $mtu $fits"
  ) &
done
# A host that drops pings still answers ARP. A cached entry proves nothing: it stays reachable for up to 45 s after the
# VIP is released, and a stale one is not verified for 5 s. The kernel learns the entry again when it needs it.
ip neighbour flush to "$vip"
if ping -qn -c 1 -W 1 -I "$device" "$vip" >/dev/null 2>&1 || ip neighbour show "$vip" nud reachable | grep -q lladdr; then
  echo vip used
else
  echo vip free
fi
wait
