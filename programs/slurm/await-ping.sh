# Waits 20 s for the scontrol $1 to see the slurmctld of $2.
i=0; while [ $i -lt 20 ]; do "$1" ping 2>/dev/null | grep -qE " at $2(\.[^ ]*)? is UP" && exit 0; i=$((i+1)); sleep 1; done; exit 1
