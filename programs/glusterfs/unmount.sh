# Unmounts the volume. A health check can keep it busy for a moment, so the script retries for 10 s. It fails if a
# process uses the mount for longer.
# usage: PATH
for try in $(seq 20); do
  umount "$1" 2>/dev/null && exit 0
  sleep 0.5
done
exec umount "$1"
