# Records a heartbeat for the cluster lock.
# usage: RUN-ID, with the run's current status on stdin
# Prints `held`, `gone` (after a reboot or a manual release) or `stolen` (another run holds the lock).
d=/run/hpcha
if grep -q "\"opId\":\"$1\"" "$d/op.json" 2>/dev/null; then cat > "$d/op.beat" && echo held
elif [ -e "$d/op.json" ]; then echo stolen
else echo gone; fi
