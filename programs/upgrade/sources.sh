# fetch: downloads the packages of release TO while the machine's own sources stay as they are. switch: makes them its sources.
# usage: fetch|switch FROM TO SLURM-SERIES...
set -eu
verb=$1 from=$2 to=$3
shift 3
export LC_ALL=C.UTF-8
. /etc/os-release
fail() { echo "$*" >&2; exit 1; }
rename() { find "$1"/sources.list* -type f \( -name '*.list' -o -name '*.sources' \) -exec sed -i "s/\b$from\b/$to/g" {} +; }
apt='apt-get -q -o APT::Update::Error-Mode=any'
own=

# Ubuntu's own program does more than rename sources.
if [ "$ID" = ubuntu ] && [ "$VERSION_CODENAME" != "$to" ]; then
  [ "$verb" = fetch ] || fail "all services are held: run do-release-upgrade on this machine, keep its configuration files, then run the same again"
  exit 0
fi
if [ "$verb" = switch ]; then
  rename /etc/apt
  sync -f /etc/apt
  exec $apt update
fi
if [ "$from" != "$to" ]; then
  work=$(mktemp -d /var/tmp/hpcha-upgrade.XXXXXX)
  trap 'rm -rf "$work"' EXIT
  chmod 755 "$work"
  mkdir -p "$work/lists/partial"
  cp -rL /etc/apt/sources.list* "$work"
  rename "$work"
  own="-o Dir::Etc::SourceList=$work/sources.list -o Dir::Etc::SourceParts=$work/sources.list.d -o Dir::State::lists=$work/lists -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache="
fi
$apt $own update >/dev/null
changes=$($apt $own --simulate --no-install-recommends dist-upgrade)
new() { echo "$changes" | sed -nE "s/^Inst $1 \[([0-9]+:)?([0-9]+(\.[0-9]+)?)[^ ]* \(([0-9]+:)?([0-9]+(\.[0-9]+)?).*/\2 \5/p"; }
system=$(new base-files | sed 's/\.[0-9]*//g')
if [ "${system% *}" = "${system#* }" ]; then
  [ "$VERSION_CODENAME" = "$to" ] || fail "its package sources do not lead to $to: they have to name $from"
else
  [ "$from" != "$to" ] || fail "its package sources lead to another release: let them name $from, then use upgrade --to"
fi
slurm=$(new slurm-client | cut -d' ' -f2)
[ -z "$slurm" ] || [ $# -eq 0 ] || echo "$*" | grep -qwF "$slurm" || fail "its package sources have Slurm $slurm; only these can go on with the queue: $*"
database=$(new mariadb-server)
[ "$from" != "$to" ] || [ "${database% *}" = "${database#* }" ] || fail "its package sources have MariaDB ${database#* }, another series than ${database% *}: pin the series in /etc/apt/preferences.d"
gone=$(echo "$changes" | sed -nE 's/^Remv (slurm(ctld|dbd|d)|(mariadb|glusterfs|redis|valkey|openssh)-server|keepalived|nginx|munge) .*/\1/p')
[ -z "$gone" ] || fail "the upgrade would remove" $gone
$apt $own --download-only --no-install-recommends -y dist-upgrade >/dev/null
echo "$(echo "$changes" | grep -c ^Inst) packages are ready"
