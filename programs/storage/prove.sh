# One round of the test that a mount is shared, writable and fast enough (docs/planning/site-storage.md).
# usage: write|read|rename|reread|clean MOUNT-POINT state|squashed|files LIMIT-SECONDS THIS-HOST WRITER...
set -eu
export LC_ALL=C
round=$1 mount=$2 use=$3 limit=$4 host=$5
shift 5
# One export may be mounted twice, with different options, so each mount point has its own directory.
directory=$mount/.hpcha/mount-test$(printf %s "$mount" | tr / -)
own=$directory/$host

fail() { echo "$*" >&2; exit 1; }
now_ms() { awk '{ printf "%d", $1 * 1000 }' /proc/uptime; }

require_mounted() {
  # The trailing slash triggers an automount.
  responds=true
  error=$(timeout -k 1 20 stat -f "$mount/" 2>&1 >/dev/null) || responds=false
  options=$(findmnt --noheadings --nocanonicalize --types noautofs --output OPTIONS --mountpoint "$mount") ||
    fail "Nothing is mounted on $mount. Mount it, or set source and type in storage.mounts."
  $responds || fail "$mount does not respond (${error:-timed out}). Check the file server."
}

require_safe_for_state() {
  case ",$options," in
  *,soft,* | *,softerr,*)
    fail "$mount is unsafe for Slurm's state: with the option soft, NFS drops writes after a timeout. Mount it with hard."
    ;;
  esac
}

create_directory() {
  error=$({ mkdir -p "$directory" && touch "$own"; } 2>&1) && return
  case $error in *'Permission denied'* | *'not permitted'* | *'Read-only'*) ;; *) fail "$error" ;; esac
  [ "$use" != squashed ] ||
    fail "Cannot write to $mount/.hpcha. On the file server, create .hpcha in the exported directory, owned by the user to which root is mapped."
  fail "root cannot write to $mount. If that is intended, set root_squash: true or read_only: true in storage.mounts."
}

# Replaces the file as slurmctld does. The old file stays linked, so a client that has cached it gets no error.
replace_with() {
  started=$(now_ms)
  echo "$1" | dd of="$own.new" conv=fsync status=none
  took=$(($(now_ms) - started))
  rm -f "$own.old"
  ln "$own" "$own.old"
  mv -f "$own.new" "$own"
  echo "$mount: fsync took $took ms"
  [ "$use" != state ] || [ "$took" -le $((limit * 1000)) ] ||
    fail "$mount is unsafe for Slurm's state: fsync took $took ms, and the limit is $limit s."
}

# Returns 1 and sets `writer` if that controller's file does not have the content within the limit.
await_content() {
  content=$1
  shift
  started=$(now_ms)
  for writer; do
    until [ "$(cat "$directory/$writer" 2>/dev/null)" = "$content" ]; do
      [ $(($(now_ms) - started)) -le $((limit * 1000)) ] || return 1
      sleep 0.1
    done
  done
  waited=$(($(now_ms) - started))
}

require_mounted
case $round in
write)
  [ "$use" != state ] || require_safe_for_state
  umask 022
  create_directory
  replace_with first
  ;;
read)
  await_content first "$@" ||
    fail "The file that $writer wrote to $mount is not visible here after $limit s. Check that both hosts mount the same file system."
  ;;
rename)
  umask 022
  replace_with second
  ;;
reread)
  await_content second "$@" ||
    fail "$mount still shows the old file $limit s after $writer replaced it. Shorten the client's caching; for NFS, add the options lookupcache=none,actimeo=1."
  echo "$mount: the renamed files were seen after $waited ms"
  ;;
clean)
  rm -f "$own" "$own.old"
  ;;
esac
