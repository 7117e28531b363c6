# Runs the launcher of a lab host, and powers the host on again if it has asked for a reboot. nspawn then exits with 133.
# This process is outside the host's cgroups and mounts, so the next boot finds none of them in use.
# usage: RUNTIME ENTRY LAB_DIRECTORY LAB HOST LAUNCHER...
runtime=$1 entry=$2 directory=$3 lab=$4 host=$5
shift 5
"$@"
[ $? -eq 133 ] || exit 0
HPCHA_LAB_DIR=$directory exec "$runtime" ${entry:+"$entry"} lab poweron "$host" --name "$lab" --rebooted
