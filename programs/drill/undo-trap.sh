# Restores the original grastate.dat from $marker and starts MariaDB.
if [ -e "$marker" ]; then
  systemctl is-active --quiet mariadb || cp -p "$marker" /var/lib/mysql/grastate.dat
  rm -f "$marker"
fi
systemctl start mariadb
