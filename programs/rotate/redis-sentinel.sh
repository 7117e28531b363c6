# Restarts the sentinel with a new password. Before Redis 6.2 a running sentinel cannot change its own.
# usage: check|apply PASSWORD-FILE CONFIGURATION-FILE UNIT
set -eu
verb=$1 password_file=$2 configuration=$3 unit=$4

if [ "$verb" = check ]; then
  printf 'AUTH "%s"\n' "$(cat "$password_file")" | redis-cli -p 26379 --raw | grep -qx OK
  exit
fi

# The sentinel rewrites its file, so it must be stopped first. A `user default` line would override `requirepass`.
systemctl stop "$unit"
cp -p "$configuration" "$configuration.new"
awk -v file="$password_file" '
  BEGIN { getline password <file; quoted = "\"" password "\"" }
  $1 == "user" && $2 == "default" { next }
  $1 == "requirepass" { $0 = $1 " " quoted }
  $1 == "sentinel" && $2 == "sentinel-pass" { $0 = $1 " " $2 " " quoted }
  $1 == "sentinel" && $2 == "auth-pass" { $0 = $1 " " $2 " " $3 " " quoted }
  { print }' "$configuration" >"$configuration.new"
sync "$configuration.new"
mv "$configuration.new" "$configuration"
sync "${configuration%/*}"
systemctl start "$unit"
