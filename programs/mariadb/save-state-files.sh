# Backs up Galera's state files before they are edited, and prints the directory. The last ten backups are kept.
set -e
d=/var/lib/hpcha/galera/$(date -u +%Y%m%dT%H%M%SZ)
mkdir -p -m 0700 "$d"
for f in grastate.dat gvwstate.dat; do [ ! -e "/var/lib/mysql/$f" ] || cp -a "/var/lib/mysql/$f" "$d/"; done
cp -a /run/hpcha/galera/. "$d/" 2>/dev/null || true
ls -1d /var/lib/hpcha/galera/*Z | head -n -10 | xargs -r rm -rf --
echo "$d"
