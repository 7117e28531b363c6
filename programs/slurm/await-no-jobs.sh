# Waits until COMMAND prints no job ID. A command that fails does not prove that there are no jobs.
# usage: COMMAND...
end=$(($(date +%s) + @jobWaitSeconds@))
while :; do
  left=$("$@") || exit 1
  [ -n "$left" ] || exit 0
  [ "$(date +%s)" -lt "$end" ] || break
  sleep 5
done
echo "these jobs are still running: $(echo "$left" | paste -sd' '); wait for them or cancel them, then run the command again" >&2
exit 1
