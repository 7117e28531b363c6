#!/bin/sh
# Ensures that a QOS, account or user exists in the accounting database with these settings. Nothing is removed.
# sacctmgr prints values in a different form than it accepts, so its output after the last change is stored. The
# settings are applied again if that output or the requested settings have changed since.
# usage: check|set SACCTMGR qos|account|user NAME ACCOUNT-OF-A-USER SETTING...
mode=$1 sacctmgr=$2 kind=$3 name=$4 of=${5:+account=$5}
shift 5
kept=/var/lib/hpcha/written/sacctmgr/$kind.$name.$of
shown() {
  case $kind in
    qos) "$sacctmgr" -nP show qos name="$name" ;;
    account) "$sacctmgr" -nP show account name="$name" withassoc user= ;;
    user) "$sacctmgr" -nP show user name="$name" withassoc $of | grep -iF "|${of#*=}|" || true ;;
  esac
}
now=$(shown) || exit
if [ "$mode" = check ]; then
  [ -n "$now" ] && { [ $# = 0 ] || [ "$(cat "$kept" 2>/dev/null)" = "$* $now" ]; }
  exit
fi
[ -n "$now" ] || "$sacctmgr" -i add "$kind" name="$name" $of || exit
# Apply one setting at a time: if one is unchanged, some versions ignore the others in the same command.
for setting; do
  said=$("$sacctmgr" -i modify "$kind" where name="$name" set "$setting" 2>&1) && continue
  case $said in
    *"Nothing modified"* | *"didn't affect anything"* | *"already child"* | *"already a child"*) ;;
    *) echo "$setting: $said" >&2; exit 1 ;;
  esac
done
mkdir -p "${kept%/*}"
printf '%s\n' "$* $(shown)" >"$kept"
