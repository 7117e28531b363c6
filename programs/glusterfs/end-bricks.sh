# By their own pids: TERM lets a brick tell its clients that it goes, so that they do not wait for a timeout.
pids=$(pgrep -x 'glusterfsd|glusterfs') || exit 0
kill -TERM $pids
for i in 1 2 3 4 5 6 7 8 9 10; do pgrep -x 'glusterfsd|glusterfs' >/dev/null || exit 0; sleep 1; done
echo "still there after 10 s: $(pgrep -lx 'glusterfsd|glusterfs' | tr '\n' ' ')" >&2
exit 1
