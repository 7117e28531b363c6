#!/bin/sh
# Creates users with the given UID, GID and groups. Never renumbers or deletes a user, or removes one from a group.
# usage: check|add HOMES NAME:UID:GID:GROUP=GID,GROUP=GID...
set -eu
mode=$1 homes=$2
shift 2
run() { [ "$mode" = add ] && "$@"; }
for user; do
  IFS=: read -r name uid gid groups <<END
$user
END
  getent group "$gid" >/dev/null || run groupadd --gid "$gid" "$name"
  getent passwd "$name" >/dev/null || run useradd --uid "$uid" --gid "$gid" --home-dir "$homes/$name" --no-create-home --shell /bin/bash "$name"
  for each in $(echo "$groups" | tr , ' '); do
    group=${each%=*}
    getent group "$group" >/dev/null || run groupadd --gid "${each#*=}" "$group"
    case " $(id -Gn "$name") " in *" $group "*) ;; *) run gpasswd --add "$name" "$group" ;; esac
  done
done
