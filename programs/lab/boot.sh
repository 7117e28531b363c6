# Boots a lab host. The script first joins the host's cgroups, so that no process of the host is ever outside them. It
# then mounts the disk and the overlay, copies the identity at the first boot, and replaces itself with nspawn.

set -eu
while [ "$1" != -- ]; do echo $$ > "$1/cgroup.procs"; shift; done; shift
image=$1 disk=$2 root=$3 base=$4 identity=$5 password=$6 options=$7; shift 7
mount -o "$options" "$image" "$disk"
mkdir -p "$disk/upper" "$disk/work" "$disk/data"
mount -t overlay overlay -o "lowerdir=$base,upperdir=$disk/upper,workdir=$disk/work" "$root"
if [ ! -e "$disk/identified" ]; then
  cp -a "$identity/." "$root/"
  for home in "$identity"/home/*; do user=${home##*/}; chroot "$root" chown -R "$user:$user" "/home/$user"; done
  { printf 'operator2:'; cat "$password"; } | chroot "$root" chpasswd
  sync -f "$disk"
  : > "$disk/identified"
  sync -f "$disk"
fi
exec "$@"

