#!/bin/sh
# Removes a user from a Slurm account, and deletes the record that converge-entity.sh has kept. sacctmgr refuses while
# the user has jobs in that account. The record then stays, so that a later run tries again.
# usage: check|remove BIN RECORD USER ACCOUNT
set -eu
mode=$1 bin=$2 record=$3 user=$4 account=$5
[ -e "$record" ] || exit 0
# squeue rejects the name of a user whose Unix account is gone, so the users are compared here.
submitters=$("${bin}squeue" --noheader --all --account="$account" --format=%u)
! printf '%s\n' "$submitters" | grep -qxF "$user" || exit 0
[ "$mode" = remove ] || exit 1

# Prints "DEFAULT-ACCOUNT|ACCOUNT" for each association. Slurm stores the names of accounts in lower case.
associations=$("${bin}sacctmgr" -nP show user name="$user" withassoc format=defaultaccount,account)
accounts=$(printf '%s\n' "$associations" | cut -d '|' -f 2)
if printf '%s\n' "$accounts" | grep -qixF "$account"; then
  other=$(printf '%s\n' "$accounts" | grep -vixF "$account" | head -n 1)
  # A user without a default account could no longer submit to the others without naming one.
  if [ -n "$other" ] && printf '%s\n' "${associations%%|*}" | grep -qixF "$account"; then
    "${bin}sacctmgr" -i modify user where name="$user" set DefaultAccount="$other"
  fi
  "${bin}sacctmgr" -i delete user name="$user" account="$account"
fi
rm "$record"
