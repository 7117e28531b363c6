# Restores files, secrets, Slurm's state and Redis from the snapshot that was fetched.
# It needs bash.
# shellcheck shell=bash
# An existing file is kept under another name. Its directory may belong to a user, who could redirect root with a link.
put() (
  parent=$(dirname "$2") name=./$(basename "$2")
  cd -P "$parent" 2>/dev/null && [ "$PWD" = "$(realpath "$mount")${parent#"$mount"}" ] || fail "$parent is missing or is a link; restore that directory instead"
  if [ -e "$name" ] || [ -L "$name" ]; then
    rmdir "$name" 2>/dev/null || { mv -T "$name" "$name.before-$stamp" && echo "the previous content is now in $2.before-$stamp"; }
  fi
  mv -T "$1" "$name"
)

files() {
  require_mounted
  unpack "$(cat "$fetched/id")" "$mount/.hpcha-restore" "${1:-$mount}"
  [ $# -eq 0 ] || { put "$place$1" "$1"; return; }
  for each in "$place$mount"/* "$place$mount"/.[!.]* "$place$mount"/..?*; do
    case ${each##*/} in .hpcha*) continue ;; esac
    [ ! -e "$each" ] && [ ! -L "$each" ] || put "$each" "${each#"$place"}"
  done
}

# With --if-present, the recovery of a whole cluster continues without a part that the snapshot lacks.
require_part() {
  [ ! -e "$2" ] || return 0
  [ "${3:-}" = --if-present ] || fail "this snapshot lacks $1; choose another one with --from"
  echo "this snapshot lacks $1, which therefore starts empty"
  exit 0
}

secrets() { tar -xzf "$fetched/settings.tar.gz" -C / etc/hpcha/secrets; }

slurm() {
  require_part "Slurm's state" "$fetched/slurm-state.tar.gz" "$@"
  require_mounted
  place=$mount/.hpcha-restore
  rm -rf "$place"
  mkdir "$place"
  trap 'rm -rf "$place"' EXIT
  tar -xzf "$fetched/slurm-state.tar.gz" -C "$place"
  put "$place$state" "$state"
}

# A temporary server reads the dump and sends each key to the masters. In a Redis Cluster, all but one respond MOVED.
redis() {
  dumps=("$fetched"/*.rdb)
  require_part 'Redis' "${dumps[0]}" "$@"
  found=$(redis_masters)
  [ -n "$found" ] || fail "Redis has no master"
  password=$(od -An -v -tx1 "$keys/redis" | tr -d '\n' | sed 's/ /\\x/g')
  own="env -u REDISCLI_AUTH redis-cli -s /run/hpcha-restore.sock"
  for copy in "${dumps[@]}"; do
    redis-server --port 0 --unixsocket /run/hpcha-restore.sock --dir "$fetched" --dbfilename "${copy##*/}" --save '' >"$fetched/log" 8>&- &
    server=$!
    trap 'kill $server' EXIT
    until [ "$($own ping 2>/dev/null)" = PONG ]; do
      kill -0 $server || fail "$(tail -n 2 "$fetched/log")"
      sleep 0.2
    done
    for number in $($own info keyspace | sed -n 's/^db\([0-9]*\):.*/\1/p'); do
      $own -n "$number" --no-raw keys '*' | sed -n 's/^ *[0-9]*) //p' | while read -r key; do
        for each in $found; do printf 'MIGRATE %s %s %s %s 60000 COPY REPLACE AUTH "%s"\n' "${each%:*}" "${each#*:}" "$key" "$number" "$password"; done
      done | $own -n "$number" | sed -E '/^(OK|NOKEY|)$|MOVED/d' >"$errors"
      [ ! -s "$errors" ] || fail "Redis did not accept all keys: $(head -n 1 "$errors")"
    done
    trap - EXIT
    kill $server
    wait $server
  done
}
