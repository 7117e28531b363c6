#!/bin/sh
# Cancels the jobs and the scrontab entries of users. A user's table is saved in KEPT, because scrontab has the only copy.
# usage: check|cancel BIN KEPT NAME...
set -eu
mode=$1 bin=$2 kept=$3
shift 3
# scontrol prints the settings and still exits with 1 unless the first controller is the active one.
config=$("${bin}scontrol" show config) || printf '%s\n' "$config" | grep -q '^ClusterName '
# squeue rejects a name that has no Unix account, so the users are compared here.
read_queue() { queue=$("${bin}squeue" --noheader --all --format='%u %T' ) && queue=$(printf '%s\n' "$queue" | sort -u); }
states_of() { printf '%s\n' "$queue" | awk -v user="$1" '$1 == user { print $2 }'; }
has_scrontab() {
  printf '%s\n' "$config" | grep -qi '^ScronParameters *=.*enable' && getent passwd "$1" >/dev/null &&
    table=$("${bin}scrontab" -u "$1" -l 2>/dev/null) && printf '%s\n' "$table" | grep -qvE '^[[:space:]]*(#|$)|^no crontab for'
}

read_queue || exit
cancelled=
for name; do
  if has_scrontab "$name"; then
    [ "$mode" = cancel ] || exit 1
    (umask 077 && mkdir -p "$kept" && printf '%s\n' "$table" >"$kept/$name")
    "${bin}scrontab" -u "$name" -r
  fi
  states_of "$name" | grep -qvx COMPLETING || continue
  [ "$mode" = cancel ] || exit 1
  "${bin}scancel" --quiet --user="$name"
  cancelled="$cancelled $name"
done

# A user cannot leave an account until the jobs are gone. A job on a node that is down may stay COMPLETING for longer.
for name in $cancelled; do
  while [ "$((tries = ${tries:-0} + 1))" -le 60 ] && read_queue && [ -n "$(states_of "$name")" ]; do sleep 1; done
done
