# Migrates accounts and QOS to a Slurm version that can read neither the old database nor the old state.
# `name-qos` runs before slurmctld starts, because it exits if a partition's QOS is missing. `import` runs afterwards,
# because only slurmctld can register a resource such as gres/gpu, and sacctmgr rejects limits on unknown resources.
# usage: export|empty|name-qos|import|compare DIRECTORY CLUSTER STATE
set -eu
mkdir -p -m 0700 "$2"
cd "$2"
# An export without qos-fields.txt has exactly these columns.
fields=Priority,GraceTime,Preempt,PreemptMode,Flags,UsageFactor,GrpTRES,GrpTRESMins,GrpTRESRunMins,GrpJobs,GrpSubmit,GrpWall,MaxTRES,MaxTRESPerNode,MaxTRESMins,MaxWall,MaxTRESPU,MaxJobsPU,MaxSubmitJobsPU,MaxTRESPA,MaxJobsPA,MaxSubmitJobsPA,MinTRES
# Not every Slurm version knows all of these.
more_fields='PreemptExemptTime UsageThreshold GrpJobsAccrue MaxJobsAccruePU MaxJobsAccruePA MinPrioThresh LimitFactor MaxTRESRunMinsPU MaxTRESRunMinsPA Description'
[ "$1" = export ] || [ ! -f qos-fields.txt ] || fields=$(cat qos-fields.txt)

# Turns the table on stdin into lines of NAME|FIELD=VALUE, as sacctmgr accepts them.
settings() {
  awk -F'|' -v fields="$fields" 'BEGIN {count = split(fields, key, ",")} {
    # The description is the last field, and the only one that can contain the separator.
    for (i = count + 2; i <= NF; i++) $(count + 1) = $(count + 1) "|" $i
    for (i = 1; i <= count; i++) {
      value = $(i + 1)
      # sacctmgr prints this field as [DAYS-]HH:MM:SS, but reads it as seconds.
      if (key[i] == "GraceTime" && (n = split(value, part, /[-:]/)) >= 3)
        value = (n == 4 ? part[1] * 86400 : 0) + part[n - 2] * 3600 + part[n - 1] * 60 + part[n]
      if (value != "") print $1 "|" key[i] "=" value
    }
  }'
}
show_qos() { sacctmgr -nP show qos format="Name,$fields"; }
name_qos() {
  cut -d'|' -f1 qos.txt | while IFS= read -r name; do
    [ -n "$(sacctmgr -nP show qos name="$name" format=name)" ] || sacctmgr -i add qos name="$name" >/dev/null
  done
}
unregistered_resources() {
  known=$(sacctmgr -nP show tres format=type,name | tr '|' /)
  grep -ohE '\b(bb|fs|gres|ic|license)/[^=,|]+=[0-9]' qos.txt accounts.cfg | cut -d= -f1 | sort -u | grep -vxF "$known" || [ $? = 1 ]
}

case $1 in
export)
  for field in $more_fields; do
    ! sacctmgr -nP show qos format="$field" >/dev/null 2>&1 || fields=$fields,$field
  done
  sacctmgr dump "$3" file=accounts.cfg >/dev/null
  show_qos >qos.txt
  echo "$fields" >qos-fields.txt
  sacct --allusers --duplicates --parsable2 --starttime=2000-01-01 --format=ALL >history.txt
  sync -f .
  echo "$2/history.txt: $(($(wc -l <history.txt) - 1)) records"
  ;;
empty)
  if [ -f accounts.cfg ]; then
    # Dump only once, because a retry may find the database partly dropped.
    if [ ! -f slurm_acct_db.sql ]; then
      mariadb-dump --max-allowed-packet=1G slurm_acct_db >part
      sync part
      mv part slurm_acct_db.sql
    fi
    sync .
    mariadb -e 'DROP DATABASE IF EXISTS slurm_acct_db; CREATE DATABASE slurm_acct_db CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci'
  fi
  [ ! -d "$4" ] || mv -T "$4" "$4.before-$(date -u +%Y%m%dT%H%M%SZ)"
  ;;
name-qos) name_qos ;;
import)
  deadline=$(($(date +%s) + 60))
  while missing=$(unregistered_resources | paste -sd,) && [ -n "$missing" ]; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      echo "Limits in $2 refer to $missing, which slurmctld has not registered. Add that to AccountingStorageTRES under slurm.options, and repeat the upgrade command." >&2
      exit 1
    fi
    sleep 1
  done
  name_qos
  # Apply one setting at a time: if one is unchanged, some versions ignore the others in the same command.
  settings <qos.txt | while IFS='|' read -r name setting; do
    said=$(sacctmgr -i modify qos where name="$name" set "$setting" 2>&1) || echo "$said" | grep -q 'Nothing modified' ||
      { echo "QOS $name, $setting: $said" >&2; exit 1; }
  done
  sacctmgr -i load file=accounts.cfg >/dev/null
  ;;
compare)
  # Lists are compared as sets, because their order depends on internal IDs.
  items() { settings | awk '{n = index($0, "="); count = split(substr($0, n + 1), item, ","); for (i = 1; i <= count; i++) print substr($0, 1, n) item[i]}'; }
  show_qos >qos-imported.txt
  items <qos-imported.txt >imported.tmp
  lost=$(items <qos.txt | grep -vixFf imported.tmp) || [ $? = 1 ]
  rm imported.tmp
  [ -z "$lost" ] || { printf 'The upgrade is complete, but these QOS settings differ from %s. Set them with sacctmgr:\n%s\n' "$2/qos.txt" "$lost" >&2; exit 1; }
  ;;
esac
