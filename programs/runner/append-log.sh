# Appends stdin to a phase log. The log is rotated at 2 MiB and one old file is kept, so it needs no logrotate.
# usage: DIRECTORY FILE-NAME
set -e
mkdir -p -m 0755 "$1"
f="$1/$2"
if [ -e "$f" ] && [ "$(stat -c %s "$f")" -gt 2097152 ]; then mv "$f" "$f.1"; fi
umask 027
cat >> "$f"
