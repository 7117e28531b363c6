# Adds a line to the calling user's authorized_keys, and removes our lines that are outdated. The account can be a
# site's own, so the file is never truncated, and other lines stay.
# usage: LINE OTHER-CONTROLLER...
set -eu
line=$1 file=$HOME/.ssh/authorized_keys
shift
outdated() {
  awk -v line="$line" -v others=" $* " '
    $0 != line && sub(/^hpcha-user-checks@/, "", $NF) && !index(others, " " $NF " ") { print NR "d" }' "$file"
}
if grep -qsxF "$line" "$file" && [ -z "$(outdated "$@")" ]; then exit 0; fi
umask 077
[ -d "$HOME/.ssh" ] || mkdir "$HOME/.ssh" || [ -d "$HOME/.ssh" ]
exec 9>>"$HOME/.ssh/.hpcha-lock"
flock 9
[ -z "$(tail -c 1 "$file" 2>/dev/null)" ] || echo >>"$file"
grep -qsxF "$line" "$file" || printf '%s\n' "$line" >>"$file"
deletions=$(outdated "$@")
[ -z "$deletions" ] || sed -i --follow-symlinks "$deletions" "$file"
