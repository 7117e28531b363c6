# Finds what Gluster's self-heal daemon leaves behind, and waits for heals (docs/development/volume.md). The helper
# `repair-bricks` of EXECUTABLE decides which copy wins, and makes every change to one. This script needs bash, and runs
# as root on a controller that has the volume mounted.
# shellcheck shell=bash
#
# usage: VERB VOLUME MOUNT_POINT BRICK_PATH STATE_DIRECTORY RUN_DIRECTORY EXECUTABLE [ARGUMENT...]
#   check STALL_SECONDS One pass, if anything gives a reason for it. Writes the report that `status` reads, which counts
#                       the pending entries as stalled after so many seconds without progress.
#   heal STALL_SECONDS  Passes until nothing is pending. Fails after so many seconds without progress.
#   compare STALL_SECONDS  Compares every entry on the bricks, and restores those that a brick has lost.
#   settle PATH BRICK   Takes the version of PATH on BRICK (host:/path) and keeps the others.
set -u
export LC_ALL=C
umask 077
verb=$1 volume=$2 mount=$3 own_brick=$4 state=$5 run=$6 executable=$7
shift 7
work=$run/gluster-repair
report=$run/checks/gluster-repair
kept=$mount/.hpcha/kept
client_log=/var/log/glusterfs/$(printf %s "${mount#/}" | tr / -).log
host=$(hostname)
brick_count=0 changed=false
[ "${executable##*/}" != hpcha-tui ] || installed_helper=1
declare -A unreadable=()

# Users choose file names, so control characters never reach a terminal or a log.
say() { printf '%s' "$*" | tr '\000-\037\177' '?'; echo; }
fail() { say "$*" >&2; exit 1; }
gluster_cli() { timeout -k 1 300 gluster --mode=script "$@" 9>&-; }
is_mounted() { [ "$(timeout -k 1 20 findmnt -rno FSTYPE -M "$mount" | tail -n 1)" = fuse.glusterfs ]; }
answers_eio() { [[ $(timeout -k 1 20 stat -- "$mount$1" 2>&1 >/dev/null) == *': Input/output error' ]]; }
require_mount() { is_mounted || fail "$mount is not mounted on $host, so nothing could be repaired. Run: hpcha-tui start --phase 1"; }
uptime_seconds() { cut -d. -f1 /proc/uptime; }

read_bricks() { brick_count=$(gluster_cli volume info "$volume" | grep -c '^Brick[0-9][0-9]*: '); }

# Runs the task $1 of src/controller/bricks/run-repair-helper.ts, which writes its lists to $work or to the directory $2.
repair_bricks() {
  HPCHA_TASK=$1 HPCHA_RESULTS=${2:-$work} HPCHA_VOLUME=$volume HPCHA_MOUNT=$mount "$executable" helper repair-bricks 9>&-
}

# A brick reaches each file through its handle, the hard link .glusterfs/AA/BB/GFID.
local_handle() { printf %s "$own_brick/.glusterfs/${1:0:2}/${1:2:2}/$1"; }

# Prints the path, from the volume's root, of the file with the GFID $1. Prints nothing if the local brick lacks it.
path_of_gfid() {
  local file attribute link directory
  file=$(local_handle "$1")
  # A file records PARENT_GFID/NAME for each of its names. The handle of a directory is a symbolic link to it.
  attribute=$(getfattr -h -m '^trusted\.gfid2path\.' -- "$file" 2>/dev/null | grep -m 1 '^trusted\.') || return 0
  IFS= read -rd '' link < <(getfattr -h --absolute-names --only-values -n "$attribute" -- "$file")
  IFS= read -rd '' directory < <(realpath -qze --relative-to="$own_brick" -- "$(local_handle "${link%%/*}")") || return 0
  if [ "$directory" = . ]; then printf '/%s\0' "${link#*/}"; else printf '/%s/%s\0' "$directory" "${link#*/}"; fi
}

# A brick that lacks the GFID handle of an entry does not know that the entry is pending. So the entries listed in the
# file $1 are written to the volume, where restore-handles.sh on each controller reads them.
publish_unhealed() {
  local entry
  $has_all_bricks && [ -s "$1" ] || return 0
  while IFS= read -r entry; do
    if [[ $entry =~ ^\<gfid:([0-9a-f-]{36})\>$ ]]; then path_of_gfid "${BASH_REMATCH[1]}"; else printf '%s\0' "$entry"; fi
  done <"$1" >"$work/unhealed"
  timeout -k 1 20 dd status=none if="$work/unhealed" of="$mount/.hpcha/unhealed.$host"
}

# Prints the GFIDs of the local brick's pending files that have no name. `heal info` cannot tell, because it may print
# the name that a file had. An entry of the index need not have a handle, so find's errors are expected.
list_nameless_handles() {
  find "$own_brick"/.glusterfs/indices/{xattrop,dirty} -type f -printf '%f\n' 2>/dev/null | sort -u |
    sed -nE 's|^([0-9a-f]{2})([0-9a-f]{2})[0-9a-f-]{32}$|\1/\2/&|p' |
    (cd -- "$own_brick/.glusterfs" && xargs -r sh -c 'find "$@" -maxdepth 0 -type f -links 1 -printf "%f\n"' sh) 2>/dev/null
}

# A power failure can leave the handle of a deleted or replaced file on a brick. If that file was pending, it stays
# pending forever, because the other bricks have nothing to heal. Prints the GFID and the former path of some.
sample_nameless_handles() {
  local gfid path
  while IFS= read -r gfid; do
    IFS= read -rd '' path < <(path_of_gfid "$gfid") || path=
    printf '%s\0' "$gfid$path"
  done < <(list_nameless_handles | shuf -n 100)
}

# Sets has_all_bricks and is_healing, and writes the entries that wait to be healed to $work/pending.
read_pending() {
  local began status=0
  began=$(uptime_seconds)
  gluster_cli volume heal "$volume" info >"$work/heal-info" 2>&1 || status=$?
  echo "$(uptime_seconds) $(($(uptime_seconds) - began)) $backlog" >"$work/listing"
  [ "$status" = 0 ] ||
    fail "gluster volume heal $volume info failed on $host: $(tail -n 1 "$work/heal-info")"
  has_all_bricks=false is_healing=false
  [ "$(grep -c '^Status: Connected$' "$work/heal-info")" != "$brick_count" ] || has_all_bricks=true
  ! grep -q ' - Possibly undergoing heal *$' "$work/heal-info" || is_healing=true
  sed -nE '/^(\/|<gfid:)/{s/ - (Is in split-brain|Possibly undergoing heal) *$//; s/ $//; p}' "$work/heal-info" |
    sort -u >"$work/pending"
}

# A listing examines every entry on all bricks, and slows self-heal about tenfold. So the entries are only counted:
# - while their count falls, and for a second per ten entries after that, but at most $1 seconds;
# - until ten times as long has passed as a listing would take now. Its time is judged by the last one, and is taken to
#   be at most a second per entry, so that one listing that hung does not delay the repair for long.
# Fewer than ten entries are always listed. Sets backlog, has_progress and has_all_bricks.
skips_listing() {
  local counts now before=-1 fell_at=0 listed_at=0 took=0 listed=0 pause
  counts=$(gluster_cli volume heal "$volume" statistics heal-count 2>&1)
  # The command fails while another one holds the pool's lock.
  backlog=$({
    sed -n 's/^Number of entries: \([0-9]*\)$/\1/p' <<<"$counts"
    find "$own_brick/.glusterfs/indices/xattrop" -type f ! -name 'xattrop-*' -printf x 2>/dev/null | wc -c
  } | sort -n | tail -n 1)
  has_all_bricks=false has_progress=false now=$(uptime_seconds)
  [[ $counts != *'Number of entries'* || $counts == *'not connected'* ]] || has_all_bricks=true
  [ ! -e "$work/backlog" ] || read -r before fell_at <"$work/backlog"
  [ ! -e "$work/listing" ] || read -r listed_at took listed <"$work/listing"
  ((backlog == before)) || has_progress=true
  if ((before < 0 || backlog < before)); then
    fell_at=$now
    rm -f "$work/stalled"
  fi
  echo "$backlog $fell_at" >"$work/backlog"
  ((now - fell_at < backlog / 10 && now - fell_at < $1)) && return
  pause=$((10 * took * (backlog + 1) / (listed + 1)))
  # An operator who waits for a heal must learn in time that it has stalled.
  [ "$verb" = check ] || ((pause < $1)) || pause=$1
  ((now - listed_at < pause && backlog >= 10 && now - listed_at < 10 * backlog))
}

# Paths for which this controller's mount has answered EIO lately, and still does.
find_logged_eio() {
  local path
  [ -f "$client_log" ] || return 0
  tail -n 500 "$client_log" | sed -nE 's/.* LOOKUP\(\) (\/.*) => -1 \(Input\/output error\) *$/\1/p' | sort -u |
    while IFS= read -r path; do ! answers_eio "$path" || printf '%s\0' "$path"; done
}

# A brick that loses power forgets its last changes to directories, and Gluster has no record of that. Only the other
# bricks may know which directories those were. So the controller asks all of them, through a file on the volume, to
# list the directories that changed since it last ran.
request_scan() {
  [ -d "$own_brick/.glusterfs" ] || return 0
  if [ ! -e "$work/booted" ]; then
    if [ -e "$state/running" ] && [ ! -s "$state/request" ]; then
      echo "$(($(stat -c %Y "$state/running") - 300)) $(date +%s)" >"$state/request"
      # The time of the last run is overwritten below, and the power may fail again before the volume is mounted.
      sync -- "$state/request" "$state"
    fi
    touch "$work/booted"
  fi
  touch "$state/running"
  sync -- "$state/running"
  [ -e "$state/request" ] && is_mounted || return 0
  timeout -k 1 20 dd status=none conv=fsync if="$state/request" of="$mount/.hpcha/scan-request.$host" &&
    rm -- "$state/request"
}

answer_scan_requests() {
  local file request since
  [ -d "$own_brick/.glusterfs" ] || return 0
  for file in "$mount"/.hpcha/scan-request.*; do
    request=$(timeout -k 1 20 cat -- "$file" 2>/dev/null) since=${request%% *}
    [[ $since =~ ^[0-9]+$ ]] && [ "$request" != "$(cat "$state/${file##*/}" 2>/dev/null)" ] || continue
    find "$own_brick" -name '.glusterfs*' -prune -o -type d -newermt "@$since" -printf '/%P\0' >>"$state/suspects"
    sync -- "$state/suspects"
    echo "$request" >"$state/${file##*/}"
  done
}

# One pass over the suspects of a power failure, the names that answered EIO, and the entries listed in the file $1.
repair_pass() {
  local path
  changed=false unreadable=()
  publish_unhealed "$1"
  { cat "$state/unreadable"; find_logged_eio; tr '\n' '\0' <"$1"; } | grep -z '^/' | sort -zu >"$work/paths"
  # Gluster resolves a mismatch only while all bricks are connected. Until then the suspects are remembered.
  if $has_all_bricks; then
    { cat "$state/suspects" "$work/paths"; sed -z 's|/[^/]*$||; s|^$|/|' "$work/paths"; } |
      grep -zvE '/\.\.(/|$)' | sort -zu >"$work/subjects"
    [ ! -s "$1" ] || sample_nameless_handles >>"$work/subjects"
    if [ -s "$work/subjects" ]; then
      repair_bricks repair <"$work/subjects" || exit 1
      : >"$state/suspects"
      [ ! -s "$work/repaired" ] || changed=true
      while IFS= read -rd '' path; do unreadable[$path]=1; done <"$work/unrepaired"
    fi
  fi
  while IFS= read -rd '' path <&3; do
    ! answers_eio "$path" || unreadable[$path]=1
  done 3<"$work/paths"
  for path in "${!unreadable[@]}"; do printf '%s\0' "$path"; done >"$state/unreadable"
}

# Entries that were pending in two passes in a row go to $work/lasting; files that are being written come and go.
# Progress is that one of them has healed, or that Gluster is healing something now.
track_progress() {
  touch "$work/previous" "$work/lasting"
  if $is_healing || ! $has_all_bricks || [ ! -s "$work/lasting" ] || [ -n "$(comm -23 "$work/lasting" "$work/pending")" ]; then
    uptime_seconds >"$work/progress"
    has_progress=true
  else
    has_progress=false
  fi
  comm -12 "$work/previous" "$work/pending" >"$work/lasting"
  cp "$work/pending" "$work/previous"
  stalled_seconds=$(($(uptime_seconds) - $(cat "$work/progress")))
}

# The report holds only numbers, because every user of the controller can read it. With `helper`, it tells plans that the
# installed executable has the helper that this script calls.
write_report() {
  printf '%s\n' "uptime=$(uptime_seconds)" "$@" ${installed_helper:+helper=1} >"$report.new" && chmod 644 "$report.new" && mv "$report.new" "$report"
}

report_counts() {
  local versions=("$kept"/*.time)
  [ -e "${versions[0]}" ] || versions=()
  write_report result=checked "unreadable=${#unreadable[@]}" "stalled=$1" "kept=${#versions[@]}" \
    "repaired=$(count_paths "$state/content-repaired")" "differing=$(count_paths "$state/content-differing")" \
    "uncompared=$([ -e "$state/comparison-failed" ] && echo 1 || echo 0)"
}

# The weekly comparison writes these lists (src/base/core/brick-comparison.ts).
count_paths() { if [ -e "$1" ]; then tr -cd '\0' <"$1" | wc -c; else echo 0; fi; }

# Lists what is left, each with the command that helps.
explain_rest() {
  local path
  # The step's result shows the last 12 lines. Where names are unreadable, they are what blocks the other entries.
  if [ -s "$state/unreadable" ]; then sort -z "$state/unreadable"; else tr '\n' '\0' <"$work/lasting"; fi |
    head -zn 2 >"$work/rest"
  while IFS= read -rd '' path <&3; do
    : >"$work/mismatched"
    if [[ $path == /* ]]; then printf '%s\0' "$path" | repair_bricks describe || continue; fi
    if [ -s "$work/mismatched" ] || grep -qF -- "$path - Is in split-brain" "$work/heal-info"; then
      say "The versions differ. Choose one: hpcha-tui settle-gluster-entry --path $(printf %q "$path") --keep HOST"
    else
      say "$path does not heal. Read why on each controller: grep -E ' [EW] ' /var/log/glusterfs/glustershd.log | tail"
    fi
  done 3<"$work/rest"
  say "Full lists on $host: tr '\\0' '\\n' <$state/unreadable; gluster volume heal $volume info"
}

has_indexed_entries() {
  [ -n "$(find "$own_brick"/.glusterfs/indices/{xattrop,dirty} -type f ! -name 'xattrop-*' ! -name 'dirty-*' -print -quit 2>/dev/null)" ]
}

check() {
  local stall_limit=$1
  request_scan
  if [ -e "$run/gluster-brick-held" ]; then write_report result=holding && return; fi
  # If this pass fails, the report must not go on saying that the brick is held.
  if grep -qsx result=holding "$report"; then write_report result=skipped; fi
  # A mount that is missing or has no quorum has findings of its own.
  if ! is_mounted || ! timeout -k 1 20 ls "$mount/.hpcha" >/dev/null 2>&1; then write_report result=skipped && return; fi
  answer_scan_requests
  if ! has_indexed_entries && [ ! -s "$state/suspects" ] && [ ! -s "$state/unreadable" ] &&
    [ "$(find_logged_eio | wc -c)" = 0 ]; then
    rm -f "$work/previous" "$work/lasting" "$work/backlog" "$work/listing"
    report_counts 0
    return
  fi
  read_bricks || { write_report result=skipped && return; }
  if skips_listing "$stall_limit"; then
    repair_pass /dev/null
    report_counts "$(cat "$work/stalled" 2>/dev/null || echo 0)"
    return
  fi
  read_pending
  track_progress
  # While a long heal makes progress, only a sample of its entries is examined.
  if $has_progress; then shuf -n 50 "$work/lasting"; else shuf -n 1000 "$work/lasting"; fi >"$work/sample"
  repair_pass "$work/sample"
  # The daemon starts a heal when it is told to, and otherwise only after cluster.heal-timeout.
  if $has_all_bricks && { $changed || [ -s "$work/pending" ]; }; then gluster_cli volume heal "$volume" >/dev/null; fi
  if [ "$stalled_seconds" -ge "$stall_limit" ]; then wc -l <"$work/lasting"; else echo 0; fi >"$work/stalled"
  report_counts "$(cat "$work/stalled")"
}

heal() {
  local stall_limit=$1 last_progress=$SECONDS is_hopeless
  read_bricks || fail "glusterd on $host does not describe the volume $volume"
  rm -f "$work/previous" "$work/lasting"
  while :; do
    if skips_listing $((stall_limit / 4)); then
      ! $has_progress || last_progress=$SECONDS
      say "$backlog entries to heal, last progress $((SECONDS - last_progress)) s ago"
      gluster_cli volume heal "$volume" >/dev/null 2>&1
      sleep 5
      continue
    fi
    read_pending
    track_progress
    shuf -n 200 "$work/lasting" >"$work/sample"
    if is_mounted; then answer_scan_requests && repair_pass "$work/sample"; fi
    if $has_progress && $has_all_bricks && [ -s "$work/pending" ]; then last_progress=$SECONDS; fi
    if $has_all_bricks && [ ! -s "$work/pending" ] && [ ${#unreadable[@]} = 0 ]; then break; fi
    say "$(wc -l <"$work/pending") entries to heal, ${#unreadable[@]} unreadable, last progress $((SECONDS - last_progress)) s ago"
    # Waiting does not help an unreadable entry that Gluster does not even list.
    is_hopeless=false
    if $has_all_bricks && [ ! -s "$work/pending" ] && ! $changed; then is_hopeless=true; fi
    if $is_hopeless || [ $((SECONDS - last_progress)) -ge "$stall_limit" ]; then
      say "The heal makes no progress."
      $has_all_bricks || fail "Not connected: $(awk '/^Brick /{b=$2} /^Status: / && $2 != "Connected" {printf "%s ", b}' "$work/heal-info")"
      require_mount
      report_counts "$(wc -l <"$work/lasting")"
      explain_rest
      exit 1
    fi
    # This fails while the daemon has not yet found a brick that was just started. The next round tries again.
    gluster_cli volume heal "$volume" 2>&1 | grep -iv 'has been successful\|^Use heal info'
    sleep 3
  done
  if is_mounted; then report_counts 0; fi
  say "Nothing is left to heal."
}

# Each round has the differences healed, and the last one finds none.
compare() {
  local count found='' fewest='' idle_rounds=0
  require_mount
  read_bricks || fail "glusterd on $host does not describe the volume $volume"
  [ "$brick_count" -gt 1 ] || { say "The volume has only one brick." && return; }
  while :; do
    say "Listing the files on every brick."
    repair_bricks compare "$state" </dev/null || exit 1
    count=$(count_paths "$state/differing")
    found=${found:-$count}
    if [ "$count" != 0 ] || [ "$(find_logged_eio | wc -c)" != 0 ]; then heal "$1"; fi
    [ "$count" != 0 ] || break
    say "Entries that differed between the bricks: $count"
    if [ -z "$fewest" ] || [ "$count" -lt "$fewest" ]; then fewest=$count idle_rounds=0; else idle_rounds=$((idle_rounds + 1)); fi
    [ $idle_rounds = 2 ] || continue
    head -zn 2 "$state/differing" | repair_bricks describe
    say "Full list on $host: tr '\0' '\n' <$state/differing"
    fail "Entries that still differ: $count. See docs/volume-repair.md#files-that-one-brick-has-lost"
  done
  say "All bricks have the same names and file sizes. Entries that differed: $found."
}

settle() {
  require_mount
  printf '%s\0' "$1" "$2" | repair_bricks settle || exit 1
  gluster_cli volume heal "$volume" || say "The heal could not be started. Run: hpcha-tui heal-gluster"
}

# A check fails whenever a brick restarts during it. So the previous report stands until three have failed in a row.
record_check() {
  if [ "$1" = 0 ]; then : >"$work/failures"; else uptime_seconds >>"$work/failures"; fi
  [ "$(wc -l <"$work/failures")" -lt 3 ] || write_report result=failed
}

finish() {
  local status=$?
  [ "$verb" != check ] || record_check $status
}

(umask 022 && mkdir -p "${report%/*}" "${state%/*}")
mkdir -p "$state" "$work"
touch "$state/suspects" "$state/unreadable"
exec 9>"$work/lock"
if [ "$verb" = check ]; then flock -n 9 || exit 0; else flock -w 600 9 || fail "another repair is running on $host"; fi
trap finish EXIT
case $verb in
  check | heal | compare | settle) "$verb" "$@" ;;
  *) fail "unknown verb $verb" ;;
esac
