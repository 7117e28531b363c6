# By its files alone. timedatectl tells the kernel too, which belongs to the machine below a container: the first time after a boot that
# may move the clock by the whole difference to UTC (Linux, settimeofday(2), the warp clock).
zone=/usr/share/zoneinfo/$1
[ -f "$zone" ] || { echo "$zone is not there: install the package tzdata" >&2; exit 1; }
ln -sfn "$zone" /etc/localtime.new && mv -fT /etc/localtime.new /etc/localtime || exit 1
[ ! -e /etc/timezone ] || echo "$1" >/etc/timezone
