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
  if [ $# -gt 0 ]; then
    restore_path "$1"
    return
  fi
  described=$(list | grep "^$(cat "$fetched/id") ")
  # An inner mount is restored after the one that contains it.
  for mount in ${volume:+"$volume"} $(printf '%s\n' "${site_mounts[@]}" | sort); do
    require_mounted "$mount"
    facts=()
    [ "$mount" != "$volume" ] || facts+=(volume)
    [[ $described != *partial ]] || facts+=(partial)
    if has_files "$mount"; then facts+=(has-files); fi
    if snapshot_has "$mount"; then facts+=(in-snapshot); fi
    choice=$(decide mount-recovery "${facts[@]}")
    case $choice in
      restore) restore_mount "$mount" ;;
      survived) echo "$mount has files, so it has survived and is left as it is. To restore a part of it, use restore --path." ;;
      lacking) echo "this snapshot lacks $mount, which therefore starts empty" ;;
    esac
  done
}

# setup has created empty directories, and may have created test files.
has_files() { [ -n "$(find "$1" -xdev \( -name '.hpcha*' -o -path "$state*" \) -prune -o ! -type d -print -quit)" ]; }

# This runs in a condition, where a failure of restic would otherwise count as a mount that the snapshot lacks.
snapshot_has() {
  local listed
  listed=$(list_with_mounts "$1") || fail "the snapshots could not be listed"
  grep -q "^$(cat "$fetched/id") " <<<"$listed"
}

restore_path() {
  mount=''
  for each in ${volume:+"$volume"} "${site_mounts[@]}"; do
    [[ $1 != "$each"/* || ${#each} -lt ${#mount} ]] || mount=$each
  done
  [ -n "$mount" ] || fail "$1 is not on a file system that is backed up"
  require_mounted "$mount"
  unpack "$(cat "$fetched/id")" "$mount/.hpcha-restore" "$1"
  put "$place$1" "$1"
}

restore_mount() (
  mount=$1
  require_mounted "$mount"
  unpack "$(cat "$fetched/id")" "$mount/.hpcha-restore" "$mount"
  for each in "$place$mount"/* "$place$mount"/.[!.]* "$place$mount"/..?*; do
    case ${each##*/} in .hpcha*) continue ;; esac
    target=${each#"$place"}
    # A directory that contains another mount, or a state that has survived, cannot be replaced as a whole.
    if holds_live_data "$target"; then
      tar -c -C "$place$mount" "./${each##*/}" | tar -x -p --skip-old-files -C "$mount"
    elif [ -e "$each" ] || [ -L "$each" ]; then
      put "$each" "$target"
    fi
  done
)

holds_live_data() {
  local other
  [[ $state/ != "$1"/* || ! -e $state/job_state ]] || return 0
  for other in "${site_mounts[@]}" "${skipped_mounts[@]}"; do [[ $other/ != "$1"/* ]] || return 0; done
  return 1
}

# With --if-present, the recovery of a whole cluster continues without a part that the snapshot lacks.
require_part() {
  [ ! -e "$2" ] || return 0
  [ "${3:-}" = --if-present ] || fail "this snapshot lacks $1; choose another one with --from"
  echo "this snapshot lacks $1, which therefore starts empty"
  exit 0
}

# A snapshot of an earlier version has no revisions, and tar fails for a name that it does not find.
secrets() {
  local revisions
  revisions=$(tar -tzf "$fetched/settings.tar.gz" | grep -x etc/hpcha/revisions/ || true)
  tar -xzf "$fetched/settings.tar.gz" -C / etc/hpcha/secrets ${revisions:+"$revisions"}
}

slurm() {
  require_mounted ${state_mount:+"$state_mount"}
  if [ "${1:-}" = --if-present ] && [ -e "$state/job_state" ]; then
    echo "Slurm's state in $state has survived and is newer than the snapshot, so it is kept"
    return
  fi
  require_part "Slurm's state" "$fetched/slurm-state.tar.gz" "$@"
  (umask 022 && mkdir -p "$(dirname "$state")")
  mount=${state_mount:-$(dirname "$state")}
  place=$mount/.hpcha-restore
  rm -rf "$place"
  mkdir "$place"
  trap 'rm -rf "$place"' EXIT
  tar -xzf "$fetched/slurm-state.tar.gz" -C "$place"
  # The first entry is the state directory, under the path that it had when the snapshot was taken.
  saved=$(tar --quoting-style=literal -tzf "$fetched/slurm-state.tar.gz" | sed -n '1s,/$,,p')
  put "$place/${saved:?}" "$state"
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
