# Puts the true grastate.dat back from $marker, and starts the node.
if [ -e "$marker" ]; then
  systemctl is-active --quiet mariadb || cp -p "$marker" /var/lib/mysql/grastate.dat
  rm -f "$marker"
fi
systemctl start mariadb
