# Unmounts the volume. A check that looks at it keeps it busy for a moment; whoever stays longer is a reason to fail.
# usage: PATH
for try in $(seq 20); do
  umount "$1" 2>/dev/null && exit 0
  sleep 0.5
done
exec umount "$1"
