# Appends; one older file of at most 2 MiB is kept beside it, so that the disk stays bounded without logrotate too.
set -e
mkdir -p -m 0755 "$1"
f="$1/$2"
if [ -e "$f" ] && [ "$(stat -c %s "$f")" -gt 2097152 ]; then mv "$f" "$f.1"; fi
umask 027
cat >> "$f"
