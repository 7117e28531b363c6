# Stops the ping that watch-address.sh started, and prints the longest interval between two replies.
systemctl stop hpcha-vip-watch 2>/dev/null
awk -F'[][]' '/bytes from/ { n++; if (last && $2 - last > gap) gap = $2 - last; last = $2 }
  END { if (n < 2) print "not measured: this host received too few ping replies"; else printf "longest downtime %d ms (%d ping replies, 20 ms interval)\n", gap * 1000 + 0.5, n }' /run/hpcha/vip-watch.out
rm -f /run/hpcha/vip-watch.out
