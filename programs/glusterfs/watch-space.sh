# Has the brick repaired after its disk was full (docs/development/volume.md#a-full-disk). It runs until it is stopped.
# usage: BRICK_PATH FULL_FILE UNSETTLED_FILE SETTLE_UNIT COMMAND...
#
# A full disk does the same damage as a power failure, and Gluster has no record of either. Once there is space again,
# COMMAND restores the brick's handles, and SETTLE_UNIT compares what has changed since the disk filled up.
set -u
brick=$1 full=$2 unsettled=$3 settle_unit=$4
shift 4

# The brick refuses users' writes below 1 % (storage.reserve), and self-heal then still has room. The disk is full only
# if that reserve was overrun. ext4 counts up to 16 MiB as free that it never hands out.
read_space() {
  # shellcheck disable=SC2046
  set -- $(stat -f -c '%S %b %f %c %d' -- "$brick" 2>/dev/null)
  space=unknown
  [ $# = 5 ] || return 0
  limit=$(($2 / 200 > 33554432 / $1 ? $2 / 200 : 33554432 / $1))
  free_blocks=$3 free_inodes=$(($4 > 0 ? $5 : 1000))
  if [ "$free_blocks" -lt "$limit" ] || [ "$free_inodes" -lt 100 ]; then
    space=full
  elif [ "$free_blocks" -gt $((2 * limit)) ] && [ "$free_inodes" -ge 200 ]; then
    space=free
  fi
}

full_since='' free_rounds=0
while sleep 2; do
  read_space
  [ "$space" != full ] || full_since=${full_since:-$(date +%s)}
  # The state directory may be on the full disk, so this is tried in every round.
  [ -z "$full_since" ] || [ -e "$full" ] || touch -d "@$full_since" "$full" 2>/dev/null
  if [ "$space" = free ] && [ -e "$full" ]; then free_rounds=$((free_rounds + 1)); else free_rounds=0; fi
  [ "$free_rounds" != 1 ] || "$@"
  # A brick notices the space up to 5 s later. A comparison that is under way may have passed the damaged files.
  if [ "$free_rounds" -gt 3 ] && [ ! -e "$unsettled" ] && mv "$full" "$unsettled"; then
    echo "The brick's disk was full. The files that have changed since then are compared now."
    full_since='' free_rounds=0
    systemctl restart --no-block "$settle_unit"
  fi
done
