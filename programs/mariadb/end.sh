# Called by src/actions/mariadb/recover-steps.ts.
set -u
state=$(systemctl show --value -p ActiveState mariadb.service)
case $state in activating|deactivating) ;; *) echo "it does not wait any longer: mariadb.service is $state" >&2; exit 1;; esac
if pgrep -x 'wsrep_sst_.*|mariabackup|mariadb-backup|mbstream' >/dev/null; then echo "it receives a state transfer" >&2; exit 1; fi
systemctl stop --no-block mariadb.service
systemctl kill --signal=KILL mariadb.service
