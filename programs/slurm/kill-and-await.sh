# Kills slurmctld, and waits 30 s for the scontrol $1 to see it back on $2.
systemctl kill --signal=KILL @unit@; i=0
while [ $i -lt 30 ]; do "$1" ping 2>/dev/null | grep -qE " at $2(\.[^ ]*)? is UP" && exit 0; i=$((i+1)); sleep 1; done
echo "slurmctld on $2 did not answer, was ended, and does not answer again" >&2; exit 1
