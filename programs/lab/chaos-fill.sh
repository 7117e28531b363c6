# Fills the file system of DIRECTORY, and fails unless a write is then refused. usage: DIRECTORY
# fallocate writes no data, so the sparse disk image does not grow on the host.
mkdir -p "$1" && cd "$1" || exit 1
count=0
for size in 256M 16M 1M 64K 4K; do
  while count=$((count + 1)); fallocate -l "$size" "fill-$count" 2> /dev/null; do :; done
done
if dd if=/dev/zero of=last bs=1M count=4 conv=fsync status=none 2> /dev/null; then
  echo "$1 still accepts writes" >&2
  exit 1
fi
