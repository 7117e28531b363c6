#!/bin/sh
# Packs conda-forge's Apptainer as a Debian package, which stands for the one that a site gets from Apptainer's makers.
# usage: DIRECTORY
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -qy -p "$work/all" -c conda-forge apptainer >/dev/null
root=$work/package/opt/apptainer
mkdir -p "$root/bin" "$root/lib" "$work/package/DEBIAN" "$work/package/usr/bin" "$1"
cd "$work/all"
cp -aL bin/apptainer bin/mksquashfs bin/unsquashfs bin/squashfuse_ll "$root/bin"
cp -aL --parents etc/apptainer libexec/apptainer/bin/starter "$root"
mkdir -p "$root/var/apptainer/mnt/session"
ldd bin/apptainer bin/*squashfs bin/squashfuse_ll libexec/apptainer/bin/starter |
  awk -v own="$work" 'index($3, own) == 1 { print $3 }' | xargs -I {} cp -L {} "$root/lib"
printf '#!/bin/sh\nPATH=/opt/apptainer/bin:$PATH exec apptainer "$@"\n' >"$work/package/usr/bin/apptainer"
chmod 0755 "$work/package/usr/bin/apptainer"
printf 'Package: apptainer\nVersion: 1\nArchitecture: %s\nMaintainer: site <site@example.org>\nDescription: Apptainer\n' \
  "$(dpkg --print-architecture)" >"$work/package/DEBIAN/control"
dpkg-deb -Zgzip -z1 --root-owner-group --build "$work/package" "$1"
