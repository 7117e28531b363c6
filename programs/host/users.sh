#!/bin/sh
# Creates groups and users, adds the users to their groups, and records those memberships. It renumbers and deletes
# nothing. A user without a UID comes from a directory service, and is skipped on a host that does not know the name.
# usage: check|add RECORD HOMES GROUP=GID,GROUP=GID... NAME:UID:GID:GROUP=GID,GROUP=GID...
set -eu
mode=$1 record=$2 homes=$3 numbered_groups=$4
shift 4
run() { [ "$mode" = add ] && "$@"; }
words_of() { echo "$1" | tr , ' '; }

memberships() {
  echo 'version 1'
  for user; do
    for each in $(words_of "${user##*:}"); do echo "${each%=*} ${user%%:*}"; done
  done
}

create_group() {
  ! getent group "$1" >/dev/null || return 0
  # A primary group for which the configuration had no name was named after its first user.
  holder=$(getent group "$2" | cut -d: -f1)
  if [ -n "$holder" ] && [ "$(getent passwd "$holder" | cut -d: -f4)" = "$2" ]; then
    run groupmod --new-name "$1" "$holder"
  else
    run groupadd --gid "$2" "$1"
  fi
}

# The record comes first, so that it also covers the memberships that an interrupted run has added.
if ! memberships "$@" | cmp -s - "$record"; then
  run mkdir -p "${record%/*}"
  memberships "$@" >"$record.new"
  sync "$record.new"
  mv "$record.new" "$record"
fi
for each in $(words_of "$numbered_groups"); do create_group "${each%=*}" "${each#*=}"; done
for user; do
  IFS=: read -r name uid gid groups <<END
$user
END
  [ -z "$uid" ] || getent group "$gid" >/dev/null || run groupadd --gid "$gid" "$name"
  if ! getent passwd "$name" >/dev/null; then
    [ -n "$uid" ] || continue
    run useradd --uid "$uid" --gid "$gid" --home-dir "$homes/$name" --no-create-home --shell /bin/bash "$name"
  fi
  for each in $(words_of "$groups"); do
    group=${each%=*}
    create_group "$group" "${each#*=}"
    case " $(id -Gn "$name") " in *" $group "*) ;; *) run gpasswd --add "$name" "$group" ;; esac
  done
done
