# With a zero more than a mode has, chmod also takes away the set-group-ID bit that a new directory has from the one above it (chmod(1)).

set -e
[ -d "$1" ] && chattr -i "$1" 2>/dev/null || true
mkdir -p "$1"
chown "$3:$4" "$1"
chmod "0$2" "$1"
if [ "$5" = yes ]; then chattr +i "$1"; fi
sync "$1"

