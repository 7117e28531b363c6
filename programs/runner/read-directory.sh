# Prints `none`, `other`, `mounted`, or `mode|owner|group|immutable|first entries` for a path. findmnt reads only the
# mount table, so a hung mount does not block it.
# usage: PATH

exit_if_mounted() { if findmnt -n --mountpoint "$1" >/dev/null 2>&1; then echo mounted; exit 0; fi; }
exit_if_mounted "$1"
[ -e "$1" ] || [ -L "$1" ] || { echo none; exit 0; }
[ -d "$1" ] || { echo other; exit 0; }
i=no; case "$(lsattr -d "$1" 2>/dev/null | cut -d' ' -f1)" in *i*) i=yes;; esac
is=$(stat -L -c "%a|%U|%G|$i" "$1") || exit 1
entries=$(ls -A "$1" | head -n 4 | tr '\n' ' ')
# The remount service may have mounted the volume meanwhile.
exit_if_mounted "$1"
echo "$is|$entries"

