# The functions of repair.sh that find and restore files that a brick has lost without a pending heal
# (docs/volume-repair.md#files-that-one-brick-has-lost). It needs bash.
# shellcheck shell=bash

# A volume can have more names than fit into /run or into memory.
sort_on_disk() { sort -z -T "$state" -S 256M --compress-program=gzip "$@"; }

# Prints "TYPE SIZE ./PATH" once per data brick that has the entry: for all entries, or for those in the file $1.
# A file that is being written has no size to compare. An entry that cannot be read is left out, so it differs.
describe_entries() {
  local index print=(-type f ! -newermt "@$compare_start" -printf 'f %s %p\0' -o -printf '%y 0 %p\0')
  for index in "${data_bricks[@]}"; do
    (
      cd "$work/view$index" || exit
      if [ $# = 0 ]; then
        find . -mindepth 1 -path './.glusterfs*' -prune -o "${print[@]}"
      else
        xargs -0r bash --norc -c "find \"\$@\" -maxdepth 0 ${print[*]@Q}" find <"$1"
      fi
    ) 2>/dev/null
  done
  return 0
}

# Prints "BRICKS TYPE SIZE ./PATH" for each version that not all data bricks have.
partial_versions() (
  set -o pipefail
  describe_entries "$@" | sort_on_disk | uniq -zc | sed -zE "s/^ +//; /^${#data_bricks[@]} /d"
)

# Writes the paths that differ to $state/differing, parents first, and sets differing_count.
find_differences() {
  partial_versions "$@" >"$state/versions" &&
    cut -zd' ' -f4- "$state/versions" | sort_on_disk -u >"$state/differing" ||
    fail "cannot write the list of differences to $state on $host"
  require_readable_views
  differing_count=$(tr -cd '\0' <"$state/differing" | wc -c)
}

has_several_versions() { [ "$(tr -cd '\0' <"$state/versions" | wc -c)" -gt "$differing_count" ]; }

# Where no heal is pending, Gluster takes the largest version of a file. That is safe only if a majority has it.
is_largest_on_majority() {
  local count
  while IFS= read -rd '' count; do
    [ $((2 * count)) -gt ${#data_bricks[@]} ] || return 1
  done < <(sort_on_disk -t' ' -k4 -k3,3nr "$state/versions" | uniq -z -f3 | cut -zd' ' -f1)
}

is_crawling() { gluster_cli volume heal "$volume" statistics | grep -A2 'Crawl is in progress' | grep -q FULL; }

explain_differences() {
  local path index
  while IFS= read -rd '' path; do
    for index in "${data_bricks[@]}"; do
      say "${path#.} on ${bricks[index]%%:/*}: $(timeout -k 1 20 stat -c '%F, %s bytes' -- "$work/view$index/$path" 2>&1 | sed 's/.*: //')"
    done
  done < <(head -zn 2 "$state/differing")
  say "Full list on $host: tr '\\0' '\\n' <$state/differing"
  fail "Entries that still differ: $differing_count. See docs/volume-repair.md#files-that-one-brick-has-lost"
}

restore_differences() {
  local stall_limit=$1 last_progress=$SECONDS has_crawled=false before
  while [ "$differing_count" -gt 0 ]; do
    say "Entries that differ between the bricks: $differing_count"
    # A lookup creates a name on the bricks that lack it. Gluster's full heal misses those if it walks the damaged brick.
    # Whatever fails here still differs afterwards.
    (cd -- "$mount" && xargs -0r stat -c '' -- <"$state/differing"; gluster_cli volume heal "$volume") >/dev/null 2>&1
    sleep 3
    before=$differing_count
    find_differences "$state/differing"
    if skips_listing $((stall_limit / 4)); then is_healing=$has_progress; else read_pending; fi
    if [ "$differing_count" -lt "$before" ] || $is_healing || is_crawling; then
      last_progress=$SECONDS
    elif ! $has_crawled && has_several_versions && is_largest_on_majority && gluster_cli volume heal "$volume" full; then
      has_crawled=true last_progress=$SECONDS
    fi
    [ $((SECONDS - last_progress)) -lt "$stall_limit" ] || explain_differences
  done
}

compare() {
  local index found
  is_mounted || fail "$mount is not mounted on $host, so nothing could be repaired. Run: hpcha-tui start --phase 1"
  read_bricks || fail "glusterd on $host does not describe the volume $volume"
  [ ${#bricks[@]} -gt 1 ] || { say "The volume has only one brick." && return; }
  $is_single_set || fail "$volume has several replica sets, whose bricks cannot be compared"
  data_bricks=() compare_start=$(date +%s)
  for index in "${!bricks[@]}"; do [ "$index" = "$arbiter" ] || data_bricks+=("$index"); done
  open_views
  say "Listing the files on every brick."
  find_differences
  # The bricks are listed one after another, so whatever users have changed meanwhile differs at first.
  find_differences "$state/differing"
  found=$differing_count
  restore_differences "$1"
  say "All bricks have the same names and file sizes. Entries that differed: $found."
}
