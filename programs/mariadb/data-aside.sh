# Moves the contents of the data directory to /var/lib/hpcha-aside. Nothing is deleted.
# usage: LABEL
set -e
d=/var/lib/hpcha-aside/mysql-$1-$(date -u +%Y%m%dT%H%M%SZ)
mkdir -p -m 0700 "$d"
find /var/lib/mysql -mindepth 1 -maxdepth 1 -exec mv -t "$d" -- {} +
echo "kept in $d"
