# Deletes the unpacked snapshots that an interrupted or an earlier run has left, because their secrets are not encrypted.
# A recovery that is under way still needs its snapshot, and so does a snapshot script that holds the lock.
# usage: check|delete DIRECTORY RECOVERY-MARKER
set -eu
verb=$1 directory=$2 marker=$3
set -- "$directory/fetched" "$directory/.fetching" "$directory/cluster"
[ ! -e "$marker" ] || exit 0
if [ "$verb" = delete ]; then exec flock /run/hpcha-archive.lock rm -rf "$@"; fi
if [ -e /run/hpcha-archive.lock ] && ! flock -n /run/hpcha-archive.lock true; then exit 0; fi
# A file server that is down must not stop the deployment.
[ -z "$(timeout -k 1 5 ls -d "$@" 2>/dev/null)" ]
