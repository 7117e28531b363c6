#!/bin/sh
# Creates the home directories that are missing, with the files of /etc/skel.
# usage: check|add HOMES NAME:UID:GID:...
set -eu
mode=$1 homes=$2
shift 2
for user; do
  IFS=: read -r name uid gid rest <<END
$user
END
  [ ! -e "$homes/$name" ] || continue
  [ "$mode" = add ]
  # Under root_squash, root may be able to create the directory but not to give it to the user.
  if install -d -m 0700 -o "$uid" -g "$gid" "$homes/$name"; then
    # The directory already belongs to the user, who could redirect a path in it. So the copy is made as the user.
    # Root reads the files, because hardened hosts give them the mode 0600.
    [ ! -d /etc/skel ] || tar -C /etc/skel -cf - . |
      setpriv --reuid "$uid" --regid "$gid" --clear-groups tar -C "$homes/$name" --no-overwrite-dir -xpmf -
    continue
  fi
  [ ! -d "$homes/$name" ] || rmdir "$homes/$name"
  echo "Cannot create $homes/$name. With root_squash, create it on the file server, owned by $uid:$gid." >&2
  exit 1
done
