# Reverts the changes to the site's own files and to the kernel: /etc/fstab, our blocks, the mount point and nftables.
# usage: check|apply MOUNT-POINT FILE-WITH-BLOCK...
set -eu
export LC_ALL=C
mode=$1 mount=$2
shift 2
needed() { [ "$mode" = apply ] || exit 1; }

# usage: rewrite FILE FILTER...
rewrite() {
  file=$(realpath "$1")
  shift
  if "$@" <"$file" | cmp -s - "$file"; then return; fi
  needed
  cp --attributes-only --preserve=all "$file" "$file.hpcha-new"
  "$@" <"$file" >"$file.hpcha-new"
  sync "$file.hpcha-new"
  mv "$file.hpcha-new" "$file"
}

# `node remove` has turned the line into a comment.
# shellcheck disable=SC2016 # The fields belong to awk.
rewrite /etc/fstab awk -v path="$mount" '{skip = $1 == "#"} !($(2 + skip) == path && $(3 + skip) == "glusterfs")'
for each; do
  [ -e "$each" ] || continue
  # Without its last line, the block would extend to the end of the file.
  grep -qx '# END hpcha cluster' "$each" || continue
  rewrite "$each" sed -e '/^# BEGIN hpcha cluster$/,/^# END hpcha cluster$/d' -e 's/^# hpcha: //'
  # The file was created for the block.
  [ -s "$each" ] || [ "$each" = /etc/hosts ] || rm "$each"
done

if [ -d "$mount" ] && ! mountpoint -q "$mount" && [ -z "$(ls -A "$mount")" ]; then
  needed
  case $(lsattr -d "$mount" 2>/dev/null | cut -d' ' -f1) in *i*) chattr -i "$mount" ;; esac
  rmdir "$mount"
fi

if command -v nft >/dev/null; then
  tables=$(nft list tables)
  printf '%s\n' "$tables" | while read -r _ family name; do
    case $name in hpcha | hpcha_*) needed && nft delete table "$family" "$name" ;; esac
  done
fi

[ "$mode" = apply ] || exit 0
systemctl daemon-reload
# chrony still has the sources and the clients of the deleted files.
if systemctl is-active --quiet chrony.service; then systemctl restart chrony.service; fi
