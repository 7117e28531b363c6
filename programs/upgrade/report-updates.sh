#!/bin/sh
# Reports this host's pending updates and its need for a reboot (docs/development/operations.md#pending-updates). A node
# copies its report to the shared file system. A controller adds those of the nodes to its own, for `status` to read.
# usage: REBOOT_PROGRAM controller|node SHARED_MOUNT [once]
set -u
export LC_ALL=C
reboot_program=$1 role=$2 mount=$3 once=${4:-}
run=/run/hpcha-updates
first_seen=/var/lib/hpcha/security-updates
shared=$mount/.hpcha/updates
host=$(hostname -s)
cd / || exit 1
mkdir -p $run "${first_seen%/*}"
started=$(date +%s)
inputs='' packages='' published='' published_at=0 rounds_to_skip=0

field() { tr -c '[:print:]\n' ' ' | tr '|' / | head -n 20 | paste -sd ' ' | cut -c 1-600; }

# The candidate may come from another suite and still contain a fix, so every newer version is looked at.
security_updates() {
  sed -nE 's/^Inst ([^ ]+) \[([^]]+)\].*/\1 \2/p' $run/changes >$run/installed
  [ -s $run/installed ] || return 0
  cut -d' ' -f1 $run/installed | xargs apt-cache madison >$run/versions || return
  awk 'NR == FNR { installed[$1] = $2; next } /-security\/.* Packages$/ && $1 in installed { print $1, $3, installed[$1] }' $run/installed $run/versions |
    while read -r name offered installed; do
      if dpkg --compare-versions "$offered" gt "$installed"; then echo "$name"; fi
    done | sort -u
}

# Prints five fields, and the error.
read_packages() {
  if ! apt-get --simulate --no-install-recommends dist-upgrade >$run/changes 2>$run/error || ! security_updates >$run/security 2>$run/error; then
    echo "0|0|0|0||$({ grep -m 1 . $run/error || echo 'apt-get failed'; } | field)"
    return 1
  fi
  touch $first_seen
  awk -v now="$now" 'FILENAME == ARGV[1] { since[$1] = $2; next } { print $1, ($1 in since ? since[$1] : now) }' $first_seen $run/security >$first_seen.new
  mv $first_seen.new $first_seen
  lists=$(find -L /var/lib/apt/lists -maxdepth 1 -name '*-security_*Release' -printf '%Ts\n' | sort -n | tail -n 1)
  since=$(cut -d' ' -f2 $first_seen | sort -n | head -n 1)
  echo "${lists:-0}|$(grep -c '^Inst ' $run/changes)|$(grep -c . $run/security)|${since:-0}|$(field <$run/security)|"
}

# Prints two fields.
read_reboot() {
  reasons=$(sh "$reboot_program" reasons | head -n 5 | field)
  if [ -z "$reasons" ]; then rm -f $run/reboot-since; elif [ ! -s $run/reboot-since ]; then echo "$now" >$run/reboot-since; fi
  echo "$(cat $run/reboot-since 2>/dev/null || echo 0)|$reasons"
}

is_mounted() { [ -n "$mount" ] && findmnt --mountpoint "$mount" >/dev/null; }

# The file is rewritten in place, because a rename during a partition can leave the bricks with different files.
publish() {
  [ "$published" != "$packages|$reboot" ] || [ $((now - published_at)) -ge 3600 ] || return 0
  is_mounted && timeout -k 1 20 sh -c 'mkdir -p "$1" && cat "$2" >"$1/$3"' hpcha-publish "$shared" $run/own "$host" &&
    published="$packages|$reboot" published_at=$now
}

# Hosts with the same updates share a line, with their oldest times. Consecutive names become a range.
fold() {
  sort -t '|' -k 2,2 "$@" | awk -F '|' -v oldest=$((now - 3 * 3600)) '
    function close_range(key) {
      if (key in first) hosts[key] = hosts[key] "," prefix[key] (first[key] == last[key] ? first[key] : "[" first[key] "-" last[key] "]")
    }
    function keep_oldest(key, field) { if (!((key, field) in time) || $field < time[key, field]) time[key, field] = $field }
    NF == 12 && $1 == 1 && $12 == "." && $3 >= oldest && $2 ~ /^[A-Za-z0-9_-]+$/ {
      key = ($4 > 0) "|" $5 "|" $6 "|" $8 "|" $9 "|" $11
      line[key] = $0
      keep_oldest(key, 3); keep_oldest(key, 4); keep_oldest(key, 7); keep_oldest(key, 10)
      number = match($2, /[0-9]+$/) ? substr($2, RSTART) : ""
      stem = substr($2, 1, length($2) - length(number))
      if (!(key in first) || number == "" || stem != prefix[key] || length(number) != length(last[key]) || number + 0 != last[key] + 1) {
        close_range(key); prefix[key] = stem; first[key] = number ""
      }
      last[key] = number ""
    }
    END {
      OFS = "|"
      for (key in line) {
        close_range(key); $0 = line[key]
        $2 = substr(hosts[key], 2); $3 = time[key, 3]; $4 = time[key, 4]; $7 = time[key, 7]; $10 = time[key, 10]
        print
      }
    }'
}

# About 200 files are read per minute, whatever the size of the cluster.
collect() {
  touch $run/nodes
  if [ $rounds_to_skip -gt 0 ]; then
    rounds_to_skip=$((rounds_to_skip - 1))
  elif is_mounted && timeout -k 1 600 sh -c '[ ! -d "$1" ] || find "$1" -type f -exec grep -h "" {} +; true' hpcha-collect "$shared" >$run/nodes.new; then
    mv $run/nodes.new $run/nodes
    rounds_to_skip=$(($(wc -l <$run/nodes) / 200))
  fi
  { echo "started|$started"; fold $run/own $run/nodes; } >$run/summary.new && mv $run/summary.new $run/summary
}

while :; do
  now=$(date +%s)
  current=$(stat -c %y /var/lib/dpkg/status /var/lib/apt/lists)
  if [ "$current" != "$inputs" ] && ! pgrep -u 0 -x 'dpkg|apt(-get)?' >/dev/null; then
    if packages=$(read_packages); then inputs=$current; fi
  fi
  reboot=$(read_reboot)
  if [ -z "$packages" ]; then : >$run/own; else echo "1|$host|$now|$packages|$reboot|." >$run/own; fi
  if [ "$role" = controller ]; then collect; elif [ -n "$packages" ]; then publish; fi
  [ -z "$once" ] || exit 0
  sleep 60
done
