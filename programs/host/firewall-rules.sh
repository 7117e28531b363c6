#!/bin/sh
# Allows source addresses and ports in the site's own firewall, using its own tool. Never removes a rule. `check` exits
# with 1 if a rule is missing.
# usage: check|add ufw|firewalld ADDRESS|BLOCK|PORTS/tcp...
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
    # A reload would drop the runtime-only rules that others have added.
    for when in '' --permanent; do
      firewall-cmd -q $when $zone "--query-$rule" && continue
      [ "$mode" = add ] || exit 1
      firewall-cmd $when $zone "--add-$rule"
    done
  fi
done
