# Repairs what Gluster's self-heal daemon leaves behind, and keeps every version that it discards
# (docs/volume-repair.md). It needs bash, and runs as root on a controller that has the volume mounted.
# The functions of repair-handles.sh and repair-compare.sh are sent in front of it.
# shellcheck shell=bash
#
# usage: VERB VOLUME MOUNT_POINT BRICK_PATH STATE_DIRECTORY RUN_DIRECTORY [ARGUMENT...]
#   check STALL_SECONDS One pass, if anything gives a reason for it. Writes the report that `status` reads, which counts
#                       the pending entries as stalled after so many seconds without progress.
#   heal STALL_SECONDS  Passes until nothing is pending. Fails after so many seconds without progress.
#   compare STALL_SECONDS  Compares every entry on the bricks, and restores those that a brick has lost.
#   settle PATH BRICK   Takes the version of PATH on BRICK (host:/path) and keeps the others.
set -u
export LC_ALL=C
umask 077
verb=$1 volume=$2 mount=$3 own_brick=$4 state=$5 run=$6
shift 6
work=$run/gluster-repair
report=$run/checks/gluster-repair
kept=$mount/.hpcha/kept
client_log=/var/log/glusterfs/$(printf %s "${mount#/}" | tr / -).log
host=$(hostname)
bricks=() view_pids=() arbiter=-1 is_single_set=false changed=false
declare -A unreadable=()

# Users choose file names, so control characters never reach a terminal or a log.
say() { printf '%s' "$*" | tr '\000-\037\177' '?'; echo; }
fail() { say "$*" >&2; exit 1; }
gluster_cli() { timeout -k 1 300 gluster --mode=script "$@" 9>&-; }
is_mounted() { [ "$(timeout -k 1 20 findmnt -rno FSTYPE -M "$mount" | tail -n 1)" = fuse.glusterfs ]; }
answers_eio() { [[ $(timeout -k 1 20 stat -- "$mount$1" 2>&1 >/dev/null) == *': Input/output error' ]]; }
uptime_seconds() { cut -d. -f1 /proc/uptime; }

read_bricks() {
  local info line
  info=$(gluster_cli volume info "$volume") || return 1
  bricks=()
  while IFS= read -r line; do
    [[ $line == *' (arbiter)' ]] && arbiter=${#bricks[@]}
    bricks+=("${line% (arbiter)}")
  done < <(sed -n 's/^Brick[0-9][0-9]*: //p' <<<"$info")
  grep -q '^Number of Bricks: 1 x ' <<<"$info" && is_single_set=true
  [ ${#bricks[@]} -gt 0 ]
}

# A view is a read-only mount of one brick without replication. It shows that brick's version of every name, and the
# inode numbers in it are derived from the GFIDs. So one controller can compare all bricks without logging in to them.
open_views() {
  local index id deadline=$((SECONDS + 30)) unmounted_ids=() tls=off
  [ ! -e /var/lib/glusterd/secure-access ] || tls=on
  [ ${#view_pids[@]} = 0 ] || return 0
  for index in "${!bricks[@]}"; do
    # A run that was killed may have left its view behind.
    umount -l "$work/view$index" 2>/dev/null
    mkdir -p "$work/view$index"
    unmounted_ids[index]=$(stat -c %d:%i "$work/view$index")
    printf '%s\n' 'volume brick' 'type protocol/client' "option remote-host ${bricks[index]%%:/*}" \
      "option remote-subvolume /${bricks[index]#*:/}" 'option transport-type socket' 'option ping-timeout 10' \
      'option client-bind-insecure off' "option transport.socket.ssl-enabled $tls" end-volume >"$work/view$index.vol"
    glusterfs --no-daemon --read-only --aux-gfid-mount --attribute-timeout=0 --entry-timeout=0 --log-level=ERROR \
      --log-file="$work/view$index.log" --volfile="$work/view$index.vol" "$work/view$index" 9>&- >&2 &
    view_pids+=($!)
  done
  for index in "${!bricks[@]}"; do
    until id=$(timeout -k 1 10 stat -Lc %d:%i "$work/view$index" 2>/dev/null) && [ "$id" != "${unmounted_ids[index]}" ]; do
      [ $SECONDS -lt $deadline ] || fail "cannot read the brick ${bricks[index]}; see $work/view$index.log on $host"
      sleep 0.2
    done
  done
}

# A comparison counts only if every brick was readable to its end.
require_readable_views() {
  local index
  for index in "${!bricks[@]}"; do
    timeout -k 1 20 ls -f "$work/view$index/" >/dev/null ||
      fail "the brick ${bricks[index]} disconnected during the repair"
  done
}

close_views() {
  local index
  for index in "${!view_pids[@]}"; do
    umount -l "$work/view$index" 2>/dev/null
    kill "${view_pids[index]}" 2>/dev/null
  done
  view_pids=()
}

# Sets ids, types and mtimes, by brick, for the bricks that have the path. A brick that cannot be read is an error.
read_versions() {
  local index output
  ids=() types=() mtimes=()
  for index in "${!bricks[@]}"; do
    if output=$(timeout -k 1 20 stat -c '%i %.9Y %F' -- "$work/view$index$1" 2>&1); then
      read -r "ids[index]" "mtimes[index]" "types[index]" <<<"${output/./}"
      types[index]=${types[index]/ empty/}
    elif [[ $output != *': No such file or directory' ]]; then
      say "cannot read $1 on ${bricks[index]}: ${output##*: }"
      return 1
    fi
  done
}

count_distinct() { printf '%s\n' "$@" | sort -u | wc -l; }

# A write is acknowledged only by a majority of bricks, so their version wins. Without a majority the newest one does.
choose_winner() {
  local index other votes newest=
  for index in "${!ids[@]}"; do
    [ "$index" != "$arbiter" ] || continue
    votes=0
    for other in "${ids[@]}"; do [ "$other" != "${ids[index]}" ] || votes=$((votes + 1)); done
    if [ $((2 * votes)) -gt ${#bricks[@]} ]; then newest=$index && break; fi
    if [ -z "$newest" ] || [ "${mtimes[index]}" -gt "${mtimes[newest]}" ]; then newest=$index; fi
  done
  echo "$newest"
}

keep_version() {
  local source=$1 place=$2 path=$3
  mkdir -p -- "$place${path%/*}" && cp -dRT --preserve=mode,ownership,timestamps -- "$source" "$place$path" &&
    find "$place$path" -type f -exec sync -- {} + && date -u +%FT%TZ >"$place.time" && sync -- "$place.time"
}

# Copies each version of the path that differs from the winner's to the volume, and syncs it. Nothing is discarded
# unless this succeeds. A repair that is tried again finds its copy by the GFID and does not make a second one.
keep_losers() {
  local path=$1 winner=$2 index source place
  for index in "${!ids[@]}"; do
    [ "$index" != "$winner" ] && [ "$index" != "$arbiter" ] || continue
    source=$work/view$index$path
    if [ "${types[index]}${types[winner]}" = 'regular fileregular file' ]; then
      cmp -s -- "$source" "$work/view$winner$path" && continue
    elif [ "${ids[index]}" = "${ids[winner]}" ]; then
      continue
    fi
    place=$kept/${bricks[index]%%:/*}-${ids[index]}-${mtimes[index]}
    keep_version "$source" "$place" "$path" || return 1
    say "kept the version of ${bricks[index]%%:/*} as $place$path"
  done
}

take_version() {
  local path=$1 winner=$2 output
  keep_losers "$path" "$winner" || { say "left $path alone: its other versions could not be copied to $kept"; return 1; }
  output=$(gluster_cli volume heal "$volume" split-brain source-brick "${bricks[winner]}" "$path" 2>&1)
  # The exit code is 0 for some failures, so the text decides.
  if [[ $output != Healed* && $output != 'GFID split-brain resolved'* ]]; then
    say "Gluster did not repair $path: $output"
    return 1
  fi
  say "repaired $path with the version of ${bricks[winner]%%:/*}"
}

repair_name() {
  local path=$1 before
  read_versions "$path" || { unreadable[$path]=1 && return; }
  [ "$(count_distinct "${ids[@]}")" -gt 1 ] || return 0
  # A name that is being replaced also differs for a moment. A real mismatch survives a lookup through the mount.
  before=$(declare -p ids)
  timeout -k 1 20 stat -- "$mount$path" >/dev/null 2>&1
  read_versions "$path" && [ "$before" = "$(declare -p ids)" ] || return 0
  # Directories and names of mixed types are left to the operator, because a whole tree would vanish from the volume.
  if $is_single_set && [ "$(count_distinct "${types[@]}")" = 1 ] && [[ ${types[*]} != directory* ]] &&
    take_version "$path" "$(choose_winner)"; then
    changed=true
  else
    unreadable[$path]=1
  fi
}

# Prints each entry that a brick has in the directory $1, once per brick, in find's format $2.
list_on_bricks() {
  local index
  for index in "${!bricks[@]}"; do
    [ ! -d "$work/view$index$1/" ] ||
      find "$work/view$index$1/" -ignore_readdir_race -mindepth 1 -maxdepth 1 ! -name '.glusterfs*' -printf "$2"
  done
}

repair_directory() {
  local directory=${1%/} name
  # A lookup through the mount makes Gluster create a name on the bricks that lack it.
  list_on_bricks "$directory" '%f\0' | sort -zu >"$work/names"
  # Names that fail here are found by the comparison that follows.
  (cd -- "$mount$directory/" && xargs -0r stat -c '' -- <"$work/names") >/dev/null 2>&1
  list_on_bricks "$directory" '%i/%f\0' | sort -zu | cut -zd/ -f2 | sort -z | uniq -zd >"$work/names"
  while IFS= read -rd '' name <&3; do repair_name "$directory/$name"; done 3<"$work/names"
}

# Sets has_all_bricks and is_healing, and writes the entries that wait to be healed to $work/pending.
read_pending() {
  gluster_cli volume heal "$volume" info >"$work/heal-info" 2>&1 ||
    fail "gluster volume heal $volume info failed on $host: $(tail -n 1 "$work/heal-info")"
  has_all_bricks=false is_healing=false
  [ "$(grep -c '^Status: Connected$' "$work/heal-info")" != ${#bricks[@]} ] || has_all_bricks=true
  ! grep -q ' - Possibly undergoing heal *$' "$work/heal-info" || is_healing=true
  sed -nE '/^(\/|<gfid:)/{s/ - (Is in split-brain|Possibly undergoing heal) *$//; s/ $//; p}' "$work/heal-info" |
    sort -u >"$work/pending"
  [ ! -e "$work/backlog" ] || sed -i "s/ .*/ $(uptime_seconds)/" "$work/backlog"
}

# A listing examines every entry on all bricks, and slows self-heal about tenfold. So a large backlog is only counted,
# until its count has not changed for $1 seconds since the last listing. Sets backlog and has_all_bricks.
skips_listing() {
  local counts before=0 since=0
  counts=$(gluster_cli volume heal "$volume" statistics heal-count 2>&1)
  # The command fails while another one holds the pool's lock.
  backlog=$({
    sed -n 's/^Number of entries: \([0-9]*\)$/\1/p' <<<"$counts"
    find "$own_brick/.glusterfs/indices/xattrop" -type f ! -name 'xattrop-*' -printf x 2>/dev/null | wc -c
  } | sort -n | tail -n 1)
  [ "$backlog" -ge 1000 ] || { rm -f "$work/backlog" && return 1; }
  has_all_bricks=false
  [[ $counts != *'Number of entries'* || $counts == *'not connected'* ]] || has_all_bricks=true
  [ ! -e "$work/backlog" ] || read -r before since <"$work/backlog"
  has_progress=false
  if [ "$backlog" != "$before" ]; then
    has_progress=true since=$(uptime_seconds)
    echo "$backlog $since" >"$work/backlog"
    rm -f "$work/previous" "$work/lasting" "$work/stalled"
  fi
  [ $(($(uptime_seconds) - since)) -lt "$1" ]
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
  if $has_all_bricks && { [ -s "$work/paths" ] || [ -s "$state/suspects" ]; }; then
    open_views
    { cat "$state/suspects" "$work/paths"; sed -z 's|/[^/]*$||; s|^$|/|' "$work/paths"; } |
      grep -zvE '/\.\.(/|$)' | sort -zu >"$work/directories"
    while IFS= read -rd '' path <&4; do repair_directory "$path"; done 4<"$work/directories"
    require_readable_views
    : >"$state/suspects"
  fi
  [ ! -s "$1" ] || remove_nameless_handles
  close_views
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

# The report holds only numbers, because every user of the controller can read it.
write_report() {
  printf '%s\n' "uptime=$(uptime_seconds)" "$@" >"$report.new" && chmod 644 "$report.new" && mv "$report.new" "$report"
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
  local path index
  $has_all_bricks && open_views
  # The step's result shows the last 12 lines. Where names are unreadable, they are what blocks the other entries.
  if [ -s "$state/unreadable" ]; then sort -z "$state/unreadable"; else tr '\n' '\0' <"$work/lasting"; fi |
    head -zn 2 >"$work/rest"
  while IFS= read -rd '' path <&3; do
    ids=() types=()
    if [[ $path == /* ]] && $has_all_bricks && ! read_versions "$path"; then
      say "Remove it from that brick: docs/volume-repair.md#removing-an-entry-from-a-brick"
      continue
    fi
    for index in "${!ids[@]}"; do
      say "$path on ${bricks[index]%%:/*}: ${types[index]}, modified $(date -ud "@${mtimes[index]%?????????}" +%FT%TZ)"
    done
    if [ "$(count_distinct "${ids[@]}")" -gt 1 ] || grep -qF -- "$path - Is in split-brain" "$work/heal-info"; then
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
  # During an upgrade, the loop of an earlier version calls this script without the argument.
  local stall_limit=${1:-300}
  request_scan
  if [ -e "$run/gluster-brick-held" ]; then write_report result=holding && return; fi
  # If this pass fails, the report must not go on saying that the brick is held.
  if grep -qsx result=holding "$report"; then write_report result=skipped; fi
  # A mount that is missing or has no quorum has findings of its own.
  if ! is_mounted || ! timeout -k 1 20 ls "$mount/.hpcha" >/dev/null 2>&1; then write_report result=skipped && return; fi
  answer_scan_requests
  if ! has_indexed_entries && [ ! -s "$state/suspects" ] && [ ! -s "$state/unreadable" ] &&
    [ "$(find_logged_eio | wc -c)" = 0 ]; then
    rm -f "$work/previous" "$work/lasting"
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
      is_mounted || fail "$mount is not mounted on $host, so nothing could be repaired. Run: hpcha-tui start --phase 1"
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

settle() {
  local path=$1 index winner=
  is_mounted || fail "$mount is not mounted on $host, so no version can be kept. Run: hpcha-tui start --phase 1"
  read_bricks || fail "glusterd on $host does not describe the volume $volume"
  for index in "${!bricks[@]}"; do [ "${bricks[index]}" != "$2" ] || winner=$index; done
  [ -n "$winner" ] && [ "$winner" != "$arbiter" ] || fail "$2 is not a data brick of $volume"
  open_views
  read_versions "$path" || exit 1
  [ -n "${ids[winner]:-}" ] || fail "$path does not exist on $2. Give the path from the volume's root, beginning with /"
  [ "$(count_distinct "${types[@]}")" = 1 ] ||
    fail "$path has different types on the bricks, which Gluster cannot repair. See docs/volume-repair.md#removing-an-entry-from-a-brick"
  take_version "$path" "$winner" || exit 1
  timeout -k 1 20 stat -- "$mount$path" >/dev/null
  read_versions "$path" || exit 1
  ! $is_single_set || { [ ${#ids[@]} = ${#bricks[@]} ] && [ "$(count_distinct "${ids[@]}")" = 1 ]; } ||
    fail "Gluster reported success, but not every brick has $path now. Copy it to a new name on the mount, then delete it."
  gluster_cli volume heal "$volume" || say "The heal could not be started. Run: hpcha-tui heal-gluster"
}

# A check fails whenever a brick restarts during it. So the previous report stands until three have failed in a row.
record_check() {
  if [ "$1" = 0 ]; then : >"$work/failures"; else uptime_seconds >>"$work/failures"; fi
  [ "$(wc -l <"$work/failures")" -lt 3 ] || write_report result=failed
}

finish() {
  local status=$?
  close_views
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
