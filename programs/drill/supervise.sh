# The dead-man timer for a power cut. It waits and then runs the command that restores power, unless DIRECTORY/armed was
# removed. It is a separate process, so that it outlives the Runner.
# usage: DIRECTORY SECONDS COMMAND...
i=0
while [ "$i" -lt "$2" ] && [ -e "$1/armed" ]; do sleep 1; i=$((i + 1)); done
if [ -e "$1/armed" ]; then shift 2; exec "$@"; fi
