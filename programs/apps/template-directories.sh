# Gives each owner of templates a directory, and lets only root create entries beside them, so that one user's files
# cannot hide those of another. Version 0.1.0 stored all templates in the common directory.
# usage: check|apply TEMPLATES
set -eu
mode=$1
umask 022
[ "$mode" = check ] || mkdir -p "$2"
cd "$2"
# A file server that maps root to another user does not let root create a directory for a user.
if [ "$(stat -c %u .)" != 0 ]; then
  [ -k . ] || { [ "$mode" = apply ] && chmod 1777 .; }
  exit
fi
if [ "$(stat -c %a .)" = 755 ] && [ ! -e .unsorted ]; then exit 0; fi
[ "$mode" = apply ]
# The directory is closed first, so that its content no longer changes. A user may have taken the name .unsorted.
if [ "$(stat -c %a .)" != 755 ]; then
  chmod 755 .
  [ "$(stat -c %u .unsorted 2>/dev/null || echo 0)" = 0 ] || rm -rf .unsorted
  mkdir -p -m 700 .unsorted
fi
# An entry whose name is a number but that is not that user's directory would take the place of the real one.
find . -mindepth 1 -maxdepth 1 -regex './[0-9]+' -printf '%f %U %y\n' | while read -r name uid type; do
  [ "$name $type" = "$uid d" ] || mv -T "$name" ".unsorted/$name"
done
find . -mindepth 1 -maxdepth 1 ! -regex './[0-9]+' ! -name .unsorted -exec mv -t .unsorted {} +
for uid in $(find .unsorted -mindepth 1 -maxdepth 1 -printf '%U\n' | sort -u); do
  [ -d "$uid" ] || mkdir "$uid"
  chown "$uid" "$uid"
  chmod 755 "$uid"
  find .unsorted -mindepth 1 -maxdepth 1 -uid "$uid" -exec mv --backup=numbered -t "$uid" {} +
done
rmdir .unsorted
