# Keeps Slurm from starting jobs for a while, by setting the partitions that are UP to DOWN. Jobs can still be submitted.
# usage: record|pause|reopen RECORD-FILE SLURM-BIN-DIRECTORY
set -eu
verb=$1 record=$2 bin=$3

set_state() {
  [ -e "$record" ] || return 0
  sort -u "$record" | while read -r name; do "${bin}scontrol" update "PartitionName=$name" "State=$1"; done
}

# An interrupted rotation can leave this host with another key than slurmctld. It must still be possible to finish it.
if [ "$verb" != reopen ] && ! partitions=$("${bin}sinfo" --all --noheader --format='%R %a'); then
  echo 'Slurm does not respond to this host, so it pauses no partition.'
  exit 0
fi
case $verb in
record)
  printf '%s\n' "$partitions" | sed -n 's/ up$//p' >>"$record"
  sync "$record"
  ;;
pause) set_state DOWN ;;
reopen)
  set_state UP
  rm -f "$record"
  ;;
esac
