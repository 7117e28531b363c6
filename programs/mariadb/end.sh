# Kills a server that is stuck starting or stopping. Such a server ignores SIGTERM and has not opened its data. The
# script refuses if the unit is in any other state, or if a state transfer is running.
set -u
state=$(systemctl show --value -p ActiveState mariadb.service)
case $state in activating|deactivating) ;; *) echo "not killed: mariadb.service is no longer stuck, it is $state" >&2; exit 1;; esac
if pgrep -x 'wsrep_sst_.*|mariabackup|mariadb-backup|mbstream' >/dev/null; then echo "not killed: MariaDB is receiving a state transfer" >&2; exit 1; fi
systemctl stop --no-block mariadb.service
systemctl kill --signal=KILL mariadb.service
