# Waits up to 20 s for the slurmctld process to exit.
i=0; while [ $i -lt 20 ]; do [ "$(systemctl show --property=MainPID --value @unit@)" = 0 ] && exit 0; i=$((i+1)); sleep 1; done; exit 1
