# Runs a gluster command. Retries while another transaction holds the pool's lock, or while a new peer is still joining.
for try in $(seq 30); do
  said=$(gluster --mode=script "$@" 2>&1) && exit 0
  echo "$said" | grep -qE 'Another transaction|Locking failed|Peer in Cluster|not befriended|not connected' || break
  sleep 1
done
echo "$said" >&2
exit 1
