# `fetch` downloads the packages of release TO without changing the host's APT sources. `switch` changes the sources to
# TO.
# usage: fetch|switch FROM TO SLURM-SERIES...
set -eu
verb=$1 from=$2 to=$3
shift 3
export LC_ALL=C.UTF-8
. /etc/os-release
fail() { echo "$*" >&2; exit 1; }
edit() { find "$1"/sources.list* -type f \( -name '*.list' -o -name '*.sources' \) -exec sed -i -E "$2" {} +; }
rename() {
  edit "$1" "s/\b$from\b/$to/g"
  # Debian 12 moved firmware and microcode from non-free into a component of their own.
  [ "$to" != bookworm ] || edit "$1" '/non-free-firmware/! s/^((deb|Components:)[^#]*[[:space:]]non-free)([[:space:]]|$)/\1 non-free-firmware\3/'
}
apt='apt-get -q -o APT::Update::Error-Mode=any'
own=
recommends=
[ "$from" != "$to" ] || recommends=--no-install-recommends

# Ubuntu's do-release-upgrade does more than change the sources.
if [ "$ID" = ubuntu ] && [ "$VERSION_CODENAME" != "$to" ]; then
  [ "$verb" = fetch ] || fail "All services are blocked from starting. Run do-release-upgrade on this host, keep the existing configuration files, and then repeat the upgrade command."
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
changes=$($apt $own --simulate $recommends dist-upgrade)
new() { echo "$changes" | sed -nE "s/^Inst $1 \[([0-9]+:)?([0-9]+(\.[0-9]+)?)[^ ]* \(([0-9]+:)?([0-9]+(\.[0-9]+)?).*/\2 \5/p"; }
system=$(new base-files | sed 's/\.[0-9]*//g')
if [ "${system% *}" = "${system#* }" ]; then
  [ "$VERSION_CODENAME" = "$to" ] || fail "the APT sources of this host do not lead to $to: they must use the code name $from"
else
  [ "$from" != "$to" ] || fail "the APT sources of this host lead to another release: change them to $from, then use upgrade --to"
fi
slurm=$(new 'slurm-[smd-]*client' | cut -d' ' -f2)
[ -z "$slurm" ] || [ $# -eq 0 ] || echo "$*" | grep -qwF "$slurm" || fail "the APT sources offer Slurm $slurm, but only these versions can read the current queue: $*"
database=$(new mariadb-server)
[ "$from" != "$to" ] || [ "${database% *}" = "${database#* }" ] || fail "the APT sources offer MariaDB ${database#* }, but this host runs ${database% *}: pin the series in /etc/apt/preferences.d"
gone=$(echo "$changes" | sed -nE 's/^Remv ((slurm-smd-)?slurm(ctld|dbd|d)|(mariadb|glusterfs|redis|valkey|openssh)-server|keepalived|nginx|munge) .*/\1/p')
[ -z "$gone" ] || fail "the upgrade would remove" $gone
$apt $own --download-only $recommends -y dist-upgrade >/dev/null
echo "$(echo "$changes" | grep -c ^Inst) packages are ready"
