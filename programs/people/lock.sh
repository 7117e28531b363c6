#!/bin/sh
# Expires the local accounts of people who are not active, which stops ssh, su and cron. A removed person also loses
# the password. The account stays, so that useradd never gives its UID to someone else.
# usage: check|apply NAME:STATE...
set -eu
mode=$1
shift
# This expiry date, in days since 1970, marks our own lock. An account that the site has expired is never unlocked.
ours=2
today=$(($(date +%s) / 86400))
run() { [ "$mode" = apply ] && "$@"; }

accounts=$(printf '%s\n' "$@" | awk -F: -v OFS=: '
  NR == FNR { state[$1] = $2; next }
  $1 in state { print $1, state[$1], $2 != "!", $8 }' - /etc/shadow)
for account in $accounts; do
  IFS=: read -r name state has_password expires <<END
$account
END
  if [ "$state" = active ]; then
    [ "$expires" != "$ours" ] || run chage --expiredate -1 "$name" || exit 1
    continue
  fi
  if [ "${expires:-0}" -le 0 ] || [ "$expires" -ge "$today" ]; then run chage --expiredate "$ours" "$name" || exit 1; fi
  [ "$state:$has_password" != removed:1 ] || run usermod --password '!' "$name" || exit 1
done
