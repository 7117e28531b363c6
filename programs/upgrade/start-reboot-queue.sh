# Starts reboot-queue.sh as a transient unit, because jobs can keep it waiting for days. The programs are written to
# files, because systemd would expand their variables in a command line.
# usage: QUEUE_TEXT REQUEST_TEXT BIN AT_ONCE NODES
set -eu
directory=/run/hpcha-reboot-nodes
mkdir -p -m 0700 $directory
printf '%s\n' "$1" >$directory/queue
printf '%s\n' "$2" >$directory/request
shift 2
systemd-run --quiet --collect --unit=hpcha-reboot-nodes sh $directory/queue $directory/request "$@"
