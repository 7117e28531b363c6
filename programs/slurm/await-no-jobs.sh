# Waits until a command prints no job. usage: COMMAND...
end=$(($(date +%s) + @patience@))
while :; do
  left=$("$@") || exit 1
  [ -n "$left" ] || exit 0
  [ "$(date +%s)" -lt "$end" ] || break
  sleep 5
done
echo "jobs still run there: "$left"; wait for them or cancel them, then run the same again" >&2
exit 1
