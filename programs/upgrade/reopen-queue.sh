# Reopens the partitions that close-queue.sh has recorded. A restart of Slurm does that too, but an upgrade can fail
# before it.
# usage: check|reopen BIN
set -euf
bin=$2 record=/var/lib/hpcha/closed-partitions
[ -e "$record" ] || exit 0
[ "$1" = reopen ] || exit 1
partitions=$("${bin}sinfo" --all --noheader --format='%R %a')
for name in $(echo "$partitions" | sed -nE 's/ (down|inact\w*)$//p' | grep -xFf "$record"); do
  "${bin}scontrol" update PartitionName="$name" State=UP
done
rm "$record"
