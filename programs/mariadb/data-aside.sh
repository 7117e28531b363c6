# Moves the contents of the data directory to /var/lib/hpcha-aside. The data directory may be a symbolic link or a
# separate file system.
# usage: LABEL
set -eu
data=/var/lib/mysql/ aside=/var/lib/hpcha-aside/
kept=${aside}mysql-$1-$(date -u +%Y%m%dT%H%M%SZ)
# Slurm's state and etcd are usually on the same file system, and stop when it is full.
reserve_mib=1024
entries() { find "$data" -mindepth 1 -maxdepth 1 "$@"; }

require_space() {
  used=$(du -sB1 "$data")
  available=$(df -B1 --output=avail "$aside")
  needed=$(((${used%%[!0-9]*} >> 20) + reserve_mib)) free=$((${available##*[!0-9]} >> 20))
  [ $free -lt $needed ] || return 0
  echo "$aside has $free MiB free, but $needed MiB are needed. The data is unchanged. Free some space, or make" \
    "${aside%/} a link to a directory on a larger disk, and run the command again." >&2
  exit 1
}

mkdir -p "$aside"
if [ "$(stat -c %d "$data")" = "$(stat -c %d "$aside")" ]; then
  mkdir -m 0700 "$kept"
  entries -exec mv -t "$kept" -- {} +
else
  # mv would delete each file before its copy has reached the disk.
  require_space
  trap 'rm -rf "$kept"' EXIT
  mkdir -m 0700 "$kept"
  entries -exec cp -a -t "$kept" -- {} +
  sync -f "$kept"
  trap - EXIT
  entries -exec rm -rf -- {} +
fi
sync -f "$data" "$kept"
echo "kept in $kept"
