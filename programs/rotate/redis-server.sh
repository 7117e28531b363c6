# Changes a password of one running Redis server, and saves its configuration.
#   accept     adds the new password to the old one
#   replicate  uses the new password to log in to the master
#   retire     removes the old password
#   disconnect closes the user's connections, because Redis does not record which password they used
# usage: check|apply accept|replicate|retire|disconnect PASSWORD-FILE USER PORT CONFIGURATION-FILE
set -eu
verb=$1 change=$2 user=$4 port=$5 configuration=$6
new=$(cat "$3")
hash=$(printf %s "$new" | sha256sum | cut -d ' ' -f 1)

# Prints the replies to the commands. The server's own file has the old password, in the quoting of redis-cli. A
# failed AUTH does not undo a successful one.
send() {
  {
    sed -n 's/^requirepass /AUTH /p' "$configuration"
    printf 'AUTH "%s"\n' "$new"
    printf '%s\n' 'ECHO logged-in' "$@"
  } | redis-cli -p "$port" --raw | sed '1,/^logged-in$/d'
}

run() {
  replies=$(send "$@" 'CONFIG REWRITE')
  if [ "$(printf '%s\n' "$replies" | grep -cx OK)" -le $# ]; then
    echo "Redis on port $port: ${replies:-cannot log in with the password in $configuration}" >&2
    exit 1
  fi
  sync "$configuration"
}

hashes_in() { grep "^user $user " | grep -oE '#[0-9a-f]{64}' | sort; }

case $verb-$change in
check-accept)
  send 'ACL LIST' | hashes_in | grep -qx "#$hash" && hashes_in <"$configuration" | grep -qx "#$hash"
  ;;
check-replicate) [ "$(send 'CONFIG GET masterauth' | sed -n 2p)" = "$new" ] ;;
check-retire) [ "$(send 'ACL LIST' | hashes_in)" = "#$hash" ] && [ "$(hashes_in <"$configuration")" = "#$hash" ] ;;
apply-accept) run "ACL SETUSER $user #$hash" ;;
apply-replicate) run "CONFIG SET masterauth \"$new\"" ;;
apply-disconnect) send "CLIENT KILL USER $user" | grep -qxE '[0-9]+' ;;
apply-retire)
  set -- "ACL SETUSER $user resetpass #$hash"
  if [ "$user" = default ]; then set -- "CONFIG SET requirepass \"$new\"" "$@"; fi
  run "$@"
  ;;
esac
