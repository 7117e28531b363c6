# Access to the restic repository. Reading takes no lock, so that the lock of a dead process cannot prevent a restore.
# It needs bash.
# shellcheck shell=bash
# restic 0.11 ignores --no-lock for `cat`, so the password is tested by listing the snapshots.
open() {
  local said
  if said=$(restic --no-lock snapshots 2>&1 >/dev/null); then return; fi
  echo "$said" >&2
  [[ $said != *'Host key verification failed'* ]] || fail "add the host key of the SFTP server to /root/.ssh/known_hosts on every controller"
  fail "check backup.repository and backup.password; every controller must reach the repository"
}

init() {
  if output=$(restic --no-lock snapshots 2>&1); then return; fi
  [[ $output == *'wrong password'* || $output == *'Host key verification failed'* ]] || restic init >/dev/null
  open
}

# Runs restic with a lock. Its errors go to the file $errors. restic removes the lock of a dead process on another host
# only after 30 minutes, so this waits for 45.
with_lock() {
  local code
  for _ in {1..540}; do
    restic --quiet unlock >/dev/null 2>"$errors" || return
    restic "$@" 2>"$errors" && return
    code=$?
    grep -q 'already locked' "$errors" || return "$code"
    sleep 5
  done
  echo "the repository has been locked by another restic process for 45 minutes: $(grep -m 1 'already locked' "$errors")" >"$errors"
  return 1
}

restic_failed() { fail "restic $1 failed: $(head -n 4 "$errors")"; }

# Lists the snapshots that have all of the given mounts. A snapshot is tagged after it has ended: `whole`, or `partial`
# if it lacks anything.
list_with_mounts() {
  local each filters=()
  for each; do filters+=(--path "$each"); done
  restic --no-lock snapshots --compact --host "$cluster" --tag whole --tag partial "${filters[@]}" |
    awk '/^[0-9a-f]+  [0-9]+-/ { print $1 "  " $2, $3 ($5 == "partial" ? "  partial" : "") }'
}

list() { list_with_mounts; }

# Older versions of restic exit with 0 although files could not be written. usage: unpack ID DIRECTORY PATH
unpack() {
  id=$1 place=$2
  rm -rf "$place"
  mkdir "$place"
  trap 'rm -rf "$place"' EXIT
  pattern=$(printf %s "$3" | sed 's/[][*?\\]/\\&/g')
  output=$(restic --no-lock restore "$id" --verify --include "$pattern" --target "$place" 2>&1) &&
    ! grep -q '^There were .* errors' <<<"$output" || fail "$(tail -n 3 <<<"$output")"
  [ -e "$place$3" ] || [ -L "$place$3" ] || fail "the snapshot $id has no $3"
}

fetch() {
  open
  listed=$(list)
  id=$(decide find-snapshot "$1" "$cluster" <<<"$listed")
  unpack "$id" "$path/.fetching" /cluster
  echo "$id" >"$place/cluster/id"
  rm -rf "$fetched"
  mv "$place/cluster" "$fetched"
  list | grep "^$id"
}
