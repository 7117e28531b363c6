#!/bin/sh
# Removes users from local groups. It also works for a name whose account no longer exists.
# usage: check|remove GROUP:USER...
set -eu
mode=$1
shift
for each; do
  group=${each%:*} user=${each#*:}
  case ,$(getent --service=files group "$group" | cut -d: -f4), in
    *,"$user",*) [ "$mode" = remove ] && gpasswd --delete "$user" "$group" || exit 1 ;;
  esac
done
