# Adds the key $1 to the current user's authorized_keys.
set -e; umask 077; @home@; mkdir -p .ssh; file=.ssh/authorized_keys
if [ -s "$file" ] && [ -n "$(tail -c 1 "$file")" ]; then echo >> "$file"; fi
printf '%s\n' "$1" >> "$file"
sync "$file"
if command -v restorecon >/dev/null; then restorecon -F .ssh "$file"; fi
