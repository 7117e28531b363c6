# Moves Slurm's state directory while no slurmctld runs (docs/planning/site-storage.md#move-slurms-state).
# usage: try|check|move FROM TO
#
# FROM becomes a link to TO. A slurmctld with either configuration then finds the same, current state.
set -eu
mode=$1 from=$2 to=$3
fail() { echo "$*" >&2; exit 1; }

is_moved() { [ -L "$from" ] && [ "$(readlink "$from")" = "$to" ] && [ -e "$to/job_state" ]; }
# After an earlier move in the other direction, TO is a link to FROM.
is_free() { if [ -L "$to" ]; then [ "$to" -ef "$from" ]; else [ ! -e "$to" ] || [ -z "$(ls -A "$to")" ]; fi; }
is_copied() { [ ! -L "$to" ] && [ ! "$to" -ef "$from" ] && diff -r "$from" "$to" >/dev/null 2>&1; }

if is_moved; then exit 0; fi
[ "$mode" != check ] || exit 1
# An interrupted run may have renamed FROM without creating the link.
if [ ! -e "$from" ] && [ ! -L "$from" ] && [ -e "$to/job_state" ]; then
  [ "$mode" = try ] || ln -s "$to" "$from"
  exit
fi
[ -e "$from/job_state" ] || fail "$from holds no state of Slurm on this host."
! mountpoint -q "$from" || fail "$from is a mount point, so it cannot be replaced by a link. Stop Slurm and copy it by hand."
case $to/ in "$from"/*) fail "$to lies inside $from. Choose another directory." ;; esac
is_free || is_copied || fail "$to is not empty, and may be the state of another cluster. Move it away first."
[ "$mode" = move ] || exit 0

! pgrep -x slurmctld >/dev/null || fail "slurmctld is still running."
if is_free; then
  umask 022
  mkdir -p "$(dirname "$to")"
  rm -rf "$to.part"
  cp -a "$from/." "$to.part"
  sync -f "$to.part"
  diff -r "$from" "$to.part" >&2 || fail "The copy differs from $from."
  [ ! -L "$to" ] || rm "$to"
  mv -T "$to.part" "$to"
fi
kept=$from.moved-$(date -u +%Y%m%dT%H%M%SZ)
mv -T "$from" "$kept"
ln -s "$to" "$from"
sync -f "$(dirname "$from")" "$to"
echo "The previous state is kept in $kept."
