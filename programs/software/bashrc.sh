# Makes every bash read PROFILE. For `ssh HOST COMMAND`, bash reads /etc/bash.bashrc and no profile, and Debian's file
# returns early in such a shell. The line is therefore the first one.
# usage: check|apply PROFILE
set -eu
line="[ ! -r $2 ] || . $2 # hpcha-tui"
[ -e /etc/bash.bashrc ] && [ "$(head -n 1 /etc/bash.bashrc)" = "$line" ] && exit 0
[ "$1" = apply ] || exit 1
file=$(realpath /etc/bash.bashrc)
[ -e "$file" ] || install -m 0644 /dev/null "$file"
cp --attributes-only --preserve=all "$file" "$file.hpcha-new"
awk -v line="$line" 'BEGIN { print line } $0 != line' "$file" >"$file.hpcha-new"
sync "$file.hpcha-new"
mv "$file.hpcha-new" "$file"
