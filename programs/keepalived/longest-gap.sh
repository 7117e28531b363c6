# Ends watch-address.sh and prints the longest time without an answer.
systemctl stop hpcha-vip-watch 2>/dev/null
awk -F'[][]' '/bytes from/ { n++; if (last && $2 - last > gap) gap = $2 - last; last = $2 }
  END { if (n < 2) print "not measured: no answers were seen from here"; else printf "longest gap %d ms in %d answers, asked every 20 ms\n", gap * 1000 + 0.5, n }' /run/hpcha/vip-watch.out
rm -f /run/hpcha/vip-watch.out
