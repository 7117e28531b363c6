# Restores the original grastate.dat from $marker and starts MariaDB.
if [ -e "$marker" ]; then
  systemctl is-active --quiet mariadb || cp -p "$marker" /var/lib/mysql/grastate.dat
  rm -f "$marker"
  # The false flag would otherwise return if the host loses power soon, as it does in other drills.
  sync -f /var/lib/mysql "${marker%/*}"
fi
systemctl start mariadb
