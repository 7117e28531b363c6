# Stops the brick and the self-heal daemon. SIGTERM lets a brick notify its clients, so that they do not wait for a
# timeout.
pids=$(pgrep -x 'glusterfsd|glusterfs') || exit 0
kill -TERM $pids
for i in 1 2 3 4 5 6 7 8 9 10; do pgrep -x 'glusterfsd|glusterfs' >/dev/null || exit 0; sleep 1; done
echo "still running 10 s after SIGTERM: $(pgrep -lx 'glusterfsd|glusterfs' | tr '\n' ' ')" >&2
exit 1
