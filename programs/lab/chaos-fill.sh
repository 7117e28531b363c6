# Fills the file system of DIRECTORY, and fails unless a write is then refused. usage: DIRECTORY
# fallocate writes no data, so the sparse disk image does not grow on the host.
mkdir -p "$1" && cd "$1" || exit 1
count=0
# Other processes can free space between the last allocation and the write. That space is filled too.
for round in 1 2 3 4 5 6 7 8 9 10; do
  for size in 256M 16M 1M 64K 4K; do
    while count=$((count + 1)); fallocate -l "$size" "fill-$count" 2> /dev/null; do :; done
  done
  dd if=/dev/zero of="last-$round" bs=1M count=4 conv=fsync status=none 2> /dev/null || exit 0
done
echo "$1 still accepts writes" >&2
exit 1
