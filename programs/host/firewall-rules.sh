#!/bin/sh
# Lets sources and ports pass the site's own firewall, by its own tool. Only adds.
# usage: check|add ufw|firewalld ADDRESS|BLOCK|PORT/tcp...     check ends with 1 where a rule is missing.
set -eu
export LC_ALL=C
mode=$1 tool=$2
shift 2
[ "$tool" != ufw ] || added=$(ufw show added)
for each; do
  case $tool:$each in
    ufw:*/tcp) rule="allow $each" ;;
    ufw:*) rule="allow from $each" ;;
    *:*/tcp) zone='' rule=port=$each ;;
    *) zone=--zone=trusted rule=source=$each ;;
  esac
  if [ "$tool" = ufw ]; then
    printf '%s\n' "$added" | grep -qE "^ufw $rule( comment .*)?$" && continue
    [ "$mode" = add ] || exit 1
    ufw $rule comment hpcha
  else
    # No reload: it would drop what others added for this boot only.
    for when in '' --permanent; do
      firewall-cmd -q $when $zone "--query-$rule" && continue
      [ "$mode" = add ] || exit 1
      firewall-cmd $when $zone "--add-$rule"
    done
  fi
done
