# Fails if one of these mount points contains files, which the mount would hide. It changes nothing.
# usage: PATH...
set -eu
for path; do
  if findmnt --mountpoint "$path" >/dev/null || [ ! -d "$path" ]; then continue; fi
  # An immutable directory was already accepted as a mount point.
  case $(lsattr -d "$path" 2>/dev/null | cut -d ' ' -f 1) in *i*) continue ;; esac
  files=$(find -H "$path" -mindepth 1 -maxdepth 1 -printf '%f\n' | head -n 5 | paste -sd ' ')
  [ -n "$files" ] || continue
  echo "The mount point $path is not empty, and the mount would hide: $files." \
    "Move these files elsewhere, or choose another mount point." >&2
  exit 1
done
