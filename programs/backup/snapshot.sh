# Takes and verifies snapshots.
# It needs bash.
# shellcheck shell=bash
is_mounted() {
  local types=noautofs
  [ "$1" != "$volume" ] || types=fuse.glusterfs
  # The trailing slash triggers an automount. restic would wait without end for a server that is down.
  timeout -k 1 30 stat -f "$1/" >/dev/null 2>&1 && findmnt --types "$types" --mountpoint "$1" >/dev/null
}

require_mounted() {
  local each
  for each; do is_mounted "$each" || fail "$each is not mounted or does not respond"; done
}

# Sets `sources` and `excludes`. A file system that is down must not cost tonight's snapshot of everything else.
choose_sources() {
  sources=()
  excludes=(--exclude "$state")
  for each in "${skipped_mounts[@]}"; do excludes+=(--exclude "$each"); done
  for each in ${volume:+"$volume"} "${site_mounts[@]}"; do
    if is_mounted "$each"; then
      sources+=("$each")
    else
      excludes+=(--exclude "$each")
      echo "missing: $each: it is not mounted or does not respond" >>missing
    fi
  done
  for each in "${sources[@]}"; do excludes+=(--exclude "$each/.hpcha-restore"); done
}

# An instance that does not respond is not a master.
redis_masters() {
  for instance in "${redis_instances[@]}"; do
    role=$(timeout 3 redis-cli -h "${instance%:*}" -p "${instance#*:}" role 2>/dev/null) || continue
    [[ $role != master* ]] || echo "$instance"
  done
}

save_redis() {
  masters=$(redis_masters)
  [ -n "$masters" ] || fail "it has no master"
  for master in $masters; do
    output=$(redis-cli -h "${master%:*}" -p "${master#*:}" --rdb "cluster/$master.rdb" 2>&1) || fail "$output"
  done
}

# A mistyped password in the configuration must cost neither the right one nor tonight's snapshot.
choose_password() {
  if (open) 2>/dev/null; then
    cmp -s "$keys/password" "$keys/password.good" || cp "$keys/password" "$keys/password.good"
  else
    [ ! -f "$keys/password.good" ] || export RESTIC_PASSWORD_FILE=$keys/password.good
    open
  fi
}

# restic would look for a parent with the same paths, and ours contain the name of the controller. A mount that the
# parent lacks is read again completely.
choose_parent() {
  parent=$(list_with_mounts "${sources[@]}" | tail -n 1)
  [ -n "$parent" ] || parent=$(list | tail -n 1)
}

take_snapshot() {
  choose_password
  trap 'rm -rf "$path/cluster"' EXIT
  cd "$path" || exit
  : >missing
  "$backup" hand-out
  if [ ${#redis_instances[@]} -gt 0 ]; then
    attempt save_redis 2>"$errors"
    if [ "$status" != 0 ]; then
      rm -f cluster/*.rdb
      echo "missing: Redis: $(tail -n 1 "$errors")" >>missing
    fi
  fi
  choose_sources
  choose_parent
  code=0
  output=$(with_lock backup --host "$cluster" ${parent:+--parent "${parent%% *}"} \
    "${excludes[@]}" cluster "${sources[@]}") || code=$?
  case $code in
    0) : >"$errors" ;;
    # restic has saved a snapshot of all files that it could read.
    3) ;;
    *) restic_failed backup ;;
  esac
  require_mounted "${sources[@]}"
  id=$(sed -n 's/^snapshot \(.*\) saved/\1/p' <<<"$output")
  # Without an ID, restic would tag every snapshot.
  [ -n "$id" ] || fail "restic did not print the ID of the new snapshot"
  gaps=$(decide snapshot-gaps cluster missing "$errors")
  if [ -n "$gaps" ]; then tag=partial; else tag=whole; fi
  with_lock --quiet tag --add "$tag" "$id" >/dev/null || restic_failed tag
  # Each tag has its own retention, so partial snapshots never displace whole ones.
  with_lock --quiet forget --host "$cluster" --group-by host,tags "${retention[@]}" --prune >/dev/null || restic_failed prune
  grep -E '^(Files|Added|processed)' <<<"$output"
  list | tail -n 1
  [ -z "$gaps" ] || fail "the snapshot has everything except this:"$'\n'"$gaps"
}

take() {
  [ ! -e "$restoring" ] || fail "the cluster is being restored"
  attempt take_snapshot
  record snapshot content "$status"
  exit "$status"
}

# usage: verify_snapshot SNAPSHOT CHECK-OPTION
verify_snapshot() {
  fetch "$1"
  trap 'rm -rf "$fetched" "$place"' EXIT
  with_lock check "$2" >/dev/null || restic_failed check
  echo "restic check $2 found no errors"
  for archive in "$fetched"/*.tar.gz; do tar -tzf "$archive" >/dev/null; done
  for file in "$fetched"/*.rdb; do
    [ -e "$file" ] || continue
    checker=$(command -v valkey-check-rdb || echo redis-check-rdb)
    output=$("$checker" "$file") || fail "${file##*/} is damaged: $(tail -n 3 <<<"$output")"
  done
  "$backup" rehearse fetched
}

verify() {
  attempt verify_snapshot "$1" "${2:---read-data}"
  record snapshot restore "$status"
  exit "$status"
}

# Each week reads another 52nd of the repository, because reading all of it can take days and cost money.
verify_if_due() {
  if verification_is_due snapshot; then verify latest "--read-data-subset=$(($(date +%s) / 604800 % 52 + 1))/52"; fi
}
