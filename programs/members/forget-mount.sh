# Comments out the line of the volume in fstab.
# usage: check|forget PATH
set -eu
line='$1 !~ /^#/ && $2 == path && $3 == "glusterfs"'
[ "$1" = forget ] || exec awk -v path="$2" "$line {exit 1}" /etc/fstab
awk -v path="$2" "$line {printf \"# \"} 1" /etc/fstab >/etc/fstab.new
chmod --reference=/etc/fstab /etc/fstab.new
sync /etc/fstab.new
mv /etc/fstab.new /etc/fstab
systemctl daemon-reload
