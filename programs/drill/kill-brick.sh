# Terminates the process of the brick $brick of $volume.
set -e
pid=$(cat /run/gluster/vols/"$volume"/*-"$brick".pid)
echo injecting
kill -TERM "$pid"
