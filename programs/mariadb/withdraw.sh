# Stops a server that did not become Primary. A server that still waits for the members of its saved view ignores
# SIGTERM. It has not opened its data, so it is killed.
set -u
if [ "$(systemctl show --value -p ActiveState mariadb.service)" = activating ] &&
  ! pgrep -x 'wsrep_sst_.*|mariabackup|mariadb-backup|mbstream' >/dev/null; then
  systemctl stop --no-block mariadb.service
  systemctl kill --signal=KILL mariadb.service
fi
systemctl stop mariadb.service
