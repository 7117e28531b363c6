# Waits, and gives the power back unless it was called off; a process of its own, so that nobody's end ends it.
i=0
while [ "$i" -lt "$2" ] && [ -e "$1/armed" ]; do sleep 1; i=$((i + 1)); done
if [ -e "$1/armed" ]; then shift 2; exec "$@"; fi
