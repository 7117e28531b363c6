# Waits up to 20 s until `scontrol ping` reports the slurmctld on HOST as UP.
# usage: SCONTROL HOST
i=0; while [ $i -lt 20 ]; do "$1" ping 2>/dev/null | grep -qE " at $2(\.[^ ]*)? is UP" && exit 0; i=$((i+1)); sleep 1; done; exit 1
