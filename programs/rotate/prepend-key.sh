# Makes the key in STAGED the first line of FILE, and keeps the other keys after it.
# usage: check|apply STAGED FILE
set -eu
if [ "$(head -n 1 "$3")" = "$(cat "$2")" ]; then exit 0; fi
[ "$1" = apply ] || exit 1
umask 077
awk '!seen[$0]++' "$2" "$3" >"$3.part"
sync "$3.part"
mv "$3.part" "$3"
