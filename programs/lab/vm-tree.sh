# Turns a copy of the base image into the root file system of a virtual machine. Packages are installed here, because
# that takes about 50 times longer under emulation. As after `setup`, none of the cluster's services is enabled.
# usage: TREE IDENTITY PASSWORD-FILE CLUSTER-PACKAGE...
set -eu
tree=$1 identity=$2 password=$3
shift 3
export DEBIAN_FRONTEND=noninteractive DPKG_FORCE=unsafe-io
cp -a "$identity/." "$tree/"
for home in "$identity"/home/*; do chroot "$tree" chown -R "${home##*/}:" "/home/${home##*/}"; done
{ printf 'operator2:'; cat "$password"; } | chroot "$tree" chpasswd
mount -t proc proc "$tree/proc"
printf '#!/bin/sh\nexit 101\n' >"$tree/usr/sbin/policy-rc.d"
chmod 755 "$tree/usr/sbin/policy-rc.d"
chroot "$tree" apt-get -q update
chroot "$tree" sh -c 'apt-get -q -y --no-install-recommends install /srv/boot/*.deb'
rm -r "$tree/srv/boot"
cp -a "$tree/etc/systemd/system" "$tree/units"
chroot "$tree" apt-get -q -y --no-install-recommends install "$@"
rm -r "$tree/etc/systemd/system" "$tree/usr/sbin/policy-rc.d"
mv "$tree/units" "$tree/etc/systemd/system"
