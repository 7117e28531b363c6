# Waits for Galera to become Primary automatically, which happens when enough members of the last Primary component
# reconnect. If that has not happened after SECONDS with the same members, the script records the wait. A change of
# membership restarts the count.
# usage: SECONDS
set -u
mkdir -p -m 0755 /run/hpcha/galera
look() { mariadb --skip-ssl --connect-timeout=2 -N -B -e "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_status','wsrep_cluster_size','wsrep_incoming_addresses')"; }
value() { printf '%s\n' "$now" | awk -v key="$1" '$1 == key {print $2}'; }
before=; since=$(date +%s); end=$((since + 90))
while [ "$(date +%s)" -lt $end ]; do
  now=$(look) || { echo "MariaDB does not respond" >&2; exit 1; }
  if [ "$(value wsrep_cluster_status)" = Primary ]; then
    rm -f /run/hpcha/galera/waited
    echo "Galera recovered its Primary component automatically; no bootstrap is needed"
    exit 0
  fi
  members="$(value wsrep_cluster_size) $(value wsrep_incoming_addresses | tr ',' '\n' | LC_ALL=C sort | paste -sd, -)"
  [ "$members" = "$before" ] || { before=$members; since=$(date +%s); }
  if [ $(($(date +%s) - since)) -ge "$1" ]; then
    printf '%s\n' "$members" > /run/hpcha/galera/waited.new
    mv /run/hpcha/galera/waited.new /run/hpcha/galera/waited
    echo "still not Primary after $1 s with the same members"
    exit 0
  fi
  sleep 1
done
echo "the membership kept changing for 90 s; check the network between the nodes" >&2
exit 1
