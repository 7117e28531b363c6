# Sets the time zone by changing files only. timedatectl would also inform the kernel, which in a container belongs to
# its host. The first such call after a boot can shift the clock by the whole UTC offset (see "warp clock" in
# settimeofday(2)).
zone=/usr/share/zoneinfo/$1
[ -f "$zone" ] || { echo "$zone does not exist. Install the package tzdata." >&2; exit 1; }
ln -sfn "$zone" /etc/localtime.new && mv -fT /etc/localtime.new /etc/localtime || exit 1
[ ! -e /etc/timezone ] || echo "$1" >/etc/timezone
