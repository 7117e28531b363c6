# If enough of the last Primary's members find each other again, Galera makes them Primary without anybody's help. Thirty
# seconds without that, with the same members all the time, are recorded; any change begins them anew.
set -u
mkdir -p -m 0755 /run/hpcha/galera
look() { mariadb --connect-timeout=2 -N -B -e "SHOW GLOBAL STATUS WHERE Variable_name IN ('wsrep_cluster_status','wsrep_cluster_size','wsrep_incoming_addresses')"; }
value() { printf '%s\n' "$now" | awk -v key="$1" '$1 == key {print $2}'; }
before=; since=$(date +%s); end=$((since + 90))
while [ "$(date +%s)" -lt $end ]; do
  now=$(look) || { echo "the database does not answer" >&2; exit 1; }
  if [ "$(value wsrep_cluster_status)" = Primary ]; then
    rm -f /run/hpcha/galera/waited
    echo "Galera re-formed its Primary component by itself: nothing has to be bootstrapped"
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
echo "its members kept changing for 90 s: a link between them flaps" >&2
exit 1
