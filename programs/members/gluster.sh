# Runs a gluster command. Retries while another transaction holds the pool's lock, or while a new peer is still joining.
# usage: ARGUMENTS... | volume reset-brick VOLUME BRICK
attempt() {
  [ "$2" = reset-brick ] || { gluster --mode=script "$@"; return; }
  # A commit that fails on one peer has already marked the empty directory as a brick. glusterd then starts that brick
  # when a peer reconnects, and refuses further commits. So each attempt stops the brick first.
  gluster --mode=script "$@" start && gluster --mode=script "$@" "$4" commit force
}
transient='Another transaction|Locking failed|Peer in Cluster|not befriended|not connected|brick must be stopped|[Qq]uorum (is )?not met'
for try in $(seq 30); do
  said=$(attempt "$@" 2>&1) && exit 0
  echo "$said" | grep -qE "$transient" || break
  sleep 1
done
echo "$said" >&2
exit 1
