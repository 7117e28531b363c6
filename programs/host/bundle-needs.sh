#!/bin/sh
# Writes DIRECTORY/apt.conf, with which `apt-get -c` uses only the bundle and packages.local. Prints the packages
# that installing NAMES needs (`Inst` lines), and the digests of those that are already uploaded.
# usage: DIRECTORY NAME...
export LC_ALL=C.UTF-8
folder=$1
shift
cd "$folder" && rm -rf lists && mkdir -p lists/partial none || exit
echo "deb [trusted=yes] file:$folder ./" >sources.list
[ ! -e /etc/apt/sources.list.d/hpcha-local.list ] || cat /etc/apt/sources.list.d/hpcha-local.list >>sources.list
cat >apt.conf <<END
Dir::Etc::SourceList "$folder/sources.list";
Dir::Etc::SourceParts "$folder/none";
Dir::State::lists "$folder/lists";
Dir::Cache::pkgcache "";
Dir::Cache::srcpkgcache "";
#clear APT::Update::Pre-Invoke;
#clear APT::Update::Post-Invoke-Success;
END
apt-get -c apt.conf -qq update || exit
apt-get -c apt.conf --simulate --fix-broken --no-install-recommends install "$@" >needs
code=$?
cat needs
[ $code = 0 ] || exit $code
# chrony replaces other time daemons. Any other package would be removed only because the bundle lacks its new version.
lost=$(awk '/^Remv / && $2 !~ /^(systemd-timesyncd|ntp|ntpsec|fuse)$/ { printf " %s", $2 }' needs)
[ -z "$lost" ] || { echo "E: it would remove$lost (bundle --add brings newer ones)"; exit 1; }
find . -name '*.deb' -exec sha256sum {} +
