# Migrates accounts and QOS to a Slurm version that can read neither the old database nor the old state.
# usage: export|empty|import DIRECTORY CLUSTER STATE
set -eu
mkdir -p -m 0700 "$2"
cd "$2"
fields=Priority,GraceTime,Preempt,PreemptMode,Flags,UsageFactor,GrpTRES,GrpTRESMins,GrpTRESRunMins,GrpJobs,GrpSubmit,GrpWall,MaxTRES,MaxTRESPerNode,MaxTRESMins,MaxWall,MaxTRESPU,MaxJobsPU,MaxSubmitJobsPU,MaxTRESPA,MaxJobsPA,MaxSubmitJobsPA,MinTRES
case $1 in
export)
  sacctmgr dump "$3" file=accounts.cfg >/dev/null
  sacctmgr -nP show qos format=Name,$fields >qos.txt
  sacct --allusers --duplicates --parsable2 --starttime=2000-01-01 --format=ALL >history.txt
  sync -f .
  echo "$2/history.txt: $(($(wc -l <history.txt) - 1)) records"
  ;;
empty)
  if [ -f accounts.cfg ]; then
    # Dump only once, because a retry may find the database partly dropped.
    [ -f slurm_acct_db.sql ] || { mariadb-dump slurm_acct_db >part && sync part && mv part slurm_acct_db.sql; }
    mariadb -e 'DROP DATABASE IF EXISTS slurm_acct_db; CREATE DATABASE slurm_acct_db CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci'
  fi
  [ ! -d "$4" ] || mv -T "$4" "$4.before-$(date -u +%Y%m%dT%H%M%SZ)"
  ;;
import)
  for name in $(cut -d'|' -f1 qos.txt); do
    [ -n "$(sacctmgr -nP show qos "$name" format=name)" ] || sacctmgr -i add qos "$name" >/dev/null
  done
  awk -F'|' -v fields=$fields 'BEGIN {split(fields, key, ",")} {printf "%s set", $1; for (i = 2; i <= NF; i++) if ($i != "") printf " %s=%s", key[i - 1], $i; print ""}' qos.txt |
    while read -r words; do
      said=$(sacctmgr -i modify qos $words 2>&1) || echo "$said" | grep -q 'Nothing modified' || { echo "$said" >&2; exit 1; }
    done
  sacctmgr -i load file=accounts.cfg >/dev/null
  ;;
esac
