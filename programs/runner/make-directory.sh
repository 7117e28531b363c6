# Creates a directory and sets its mode, its owner and optionally the immutable attribute.
# usage: PATH MODE OWNER GROUP yes|no
#
# The extra leading zero makes chmod also clear a set-group-ID bit inherited from the parent directory (chmod(1)).

set -e
# The remount service may have mounted the volume since the inspection.
if [ "$5" = yes ] && findmnt -n --mountpoint "$1" >/dev/null; then exit 0; fi
[ -d "$1" ] && chattr -i "$1" 2>/dev/null || true
mkdir -p "$1"
chown "$3:$4" "$1"
chmod "0$2" "$1"
if [ "$5" = yes ]; then chattr +i "$1"; fi
sync "$1"

