# Kills slurmctld, then waits up to 30 s until systemd has restarted it and `scontrol ping` reports it as UP.
# usage: SCONTROL HOST
systemctl kill --signal=KILL @unit@; i=0
while [ $i -lt 30 ]; do "$1" ping 2>/dev/null | grep -qE " at $2(\.[^ ]*)? is UP" && exit 0; i=$((i+1)); sleep 1; done
echo "slurmctld on $2 was killed because it was unresponsive, and still does not respond" >&2; exit 1
