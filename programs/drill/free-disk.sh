# Removes $file, and restarts MariaDB if it has stopped or left the Galera cluster.
rm -f "$file"
# The file would otherwise return if the host loses power soon, as it does in other drills.
sync -f "${file%/*}"
systemctl is-active --quiet mariadb || { systemctl reset-failed mariadb 2>/dev/null; systemctl start mariadb; exit; }
for turn in 1 2 3 4 5 6 7 8 9 10; do
  ready=$(timeout 5 mariadb -N -B -e "SHOW STATUS LIKE 'wsrep_ready'" 2>/dev/null | cut -f2)
  [ "$ready" = OFF ] || exit 0
  sleep 1
done
systemctl restart mariadb
