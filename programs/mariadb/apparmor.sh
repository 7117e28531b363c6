#!/bin/sh
# Allows mariadbd to use the backup directory, in which `backup verify` starts a temporary server. Debian's packages
# enforce an AppArmor profile from 11.8.6-4. Other lines of the site's local rules are kept.
# usage: check|allow BACKUP-DIRECTORY
set -eu
profile=/etc/apparmor.d/mariadbd rules=/etc/apparmor.d/local/mariadbd mark='# hpcha-tui backup verify'
grep -qs /usr/sbin/mariadbd $profile || exit 0
# AppArmor matches the path after symbolic links are resolved, and reads these characters as a pattern.
path=$(realpath -m "$2" | sed 's/[][{}*?^"\\@]/\\&/g')
rule="\"$path/.part/{,**}\" rwk, $mark"
! grep -qsxF "$rule" $rules || exit 0
[ "$1" = allow ] || exit 1

mkdir -p "${rules%/*}"
touch $rules
rules=$(realpath $rules)
cp -p "$rules" "$rules.old"
cp -p "$rules" "$rules.new"
{ grep -vF "$mark" "$rules.old" || [ $? = 1 ]; printf '%s\n' "$rule"; } >"$rules.new"
# Either file may replace the site's rules, which a power failure must not leave empty.
sync "$rules.old" "$rules.new"
mv "$rules.new" "$rules"
if grep -qs '^mariadbd ' /sys/kernel/security/apparmor/profiles && ! apparmor_parser --replace $profile; then
  mv "$rules.old" "$rules"
  exit 1
fi
rm "$rules.old"
sync "${rules%/*}"
