# Kills a server that applies no changes (docs/database-recovery.md#restart-a-stalled-server). Such a server may
# ignore SIGTERM. The script first watches it for a while, and refuses if it moves on.
#
# usage: SEQNO SECONDS REPORT_FILE
set -eu
umask 077
seqno=$1 seconds=$2 report=$3

status_of() { timeout -k 1 10 mariadb -NBe "SHOW GLOBAL STATUS LIKE '$1'" | cut -f2; }

deadline=$(($(date +%s) + seconds))
while :; do
  if [ "$(status_of wsrep_last_committed) $(status_of wsrep_flow_control_requested)" != "$seqno true" ]; then
    echo "not killed: MariaDB no longer reports a stall at seqno $seqno. Run: hpcha-tui status" >&2
    exit 1
  fi
  [ "$(date +%s)" -lt "$deadline" ] || break
  sleep 1
done

# The kill destroys the evidence of the cause. A deadlock in the server can block these queries too.
mkdir -p "${report%/*}"
{
  date -u +%FT%TZ
  for query in 'SHOW FULL PROCESSLIST' 'SELECT * FROM information_schema.metadata_lock_info' 'SHOW ENGINE INNODB STATUS'; do
    echo "-- $query"
    timeout -k 1 10 mariadb --raw -e "SET wsrep_sync_wait = 0; $query" 2>&1 || echo "-- failed with exit code $?"
  done
} >"$report"
echo "saved the server's sessions and locks in $report"

# The stop job keeps systemd from restarting the server before the plan does.
systemctl stop --no-block mariadb.service
systemctl kill --signal=KILL mariadb.service
