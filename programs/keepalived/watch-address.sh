# Pings the VIP 50 times a second in the background, for at most 90 s.
# usage: VIP
systemctl stop hpcha-vip-watch 2>/dev/null
mkdir -p /run/hpcha; rm -f /run/hpcha/vip-watch.out
systemd-run --quiet --collect --unit=hpcha-vip-watch --property=RuntimeMaxSec=90 \
  --property=StandardOutput=file:/run/hpcha/vip-watch.out ping -D -n -i 0.02 -W 1 "$1"
