#!/bin/sh
# Deletes removed people from Slurm's accounting, and puts active people who have no association into FALLBACK.
# slurmdbd returns a stored job script only to a user whom it knows. With AccountingStorageEnforce an association is
# also the permission to submit, so FALLBACK then gets no members.
# usage: check|apply BIN FALLBACK 'REMOVED-USER...' ACTIVE-USER...
set -eu
mode=$1 bin=$2 fallback=$3 removed=$4
shift 4
change() { [ "$mode" = apply ] || exit 1; "${bin}sacctmgr" -i "$@"; }
has_line() { printf '%s\n' "$1" | grep -qxF "$2"; }

# scontrol prints the settings and still exits with 1 unless the first controller is the active one.
config=$("${bin}scontrol" show config) || printf '%s\n' "$config" | grep -q '^ClusterName '
printf '%s\n' "$config" | grep -qiE '^AccountingStorageEnforce *= *none' || set --
submitters=$("${bin}squeue" --noheader --all --format=%u)
submitters=$(printf '%s\n' "$submitters" | sort -u)
associations=$("${bin}sacctmgr" -nP show user withassoc format=user,account,defaultaccount)
known=$(printf '%s\n' "$associations" | awk -F'|' '$2 != "" { print $1 }')

# sacctmgr refuses to delete an association that has jobs, so a later run does it.
for name in $removed; do
  ! has_line "$known" "$name" || has_line "$submitters" "$name" || change delete user name="$name"
done

# Prints USER|DEFAULT-ACCOUNT|OTHER-ACCOUNT for each member of the fallback account.
members=$(printf '%s\n' "$associations" | awk -F'|' -v OFS='|' -v fallback="$fallback" '
  $2 == fallback { first[$1] = $3; next }
  { other[$1] = $2 }
  END { for (user in first) print user, first[user], other[user] }')
for member in $members; do
  IFS='|' read -r name default other <<END
$member
END
  case " $removed " in *" $name "*) continue ;; esac
  case " $* " in *" $name "*) [ -n "$other" ] || continue ;; esac
  [ -z "$other" ] || [ "$default" != "$fallback" ] || change modify user where name="$name" set DefaultAccount="$other"
  has_line "$submitters" "$name" || change delete user name="$name" account="$fallback"
done

missing=$(printf '%s\n' "$known" '' "--" "$@" | awk '$0 == "--" { wanted = 1; next } !wanted { known[$0]; next } !($0 in known)' | paste -sd,)
[ -n "$missing" ] || exit 0
account=$("${bin}sacctmgr" -nP show associations account="$fallback" format=account)
[ -n "$account" ] || change add account name="$fallback" Description='users without another account'
change add user name="$missing" account="$fallback"
