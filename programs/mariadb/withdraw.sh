# Stops a server that did not become Primary. One that still waits for its saved view ignores SIGTERM and has not opened its data.
set -u
if [ "$(systemctl show --value -p ActiveState mariadb.service)" = activating ] &&
  ! pgrep -x 'wsrep_sst_.*|mariabackup|mariadb-backup|mbstream' >/dev/null; then
  systemctl stop --no-block mariadb.service
  systemctl kill --signal=KILL mariadb.service
fi
systemctl stop mariadb.service
