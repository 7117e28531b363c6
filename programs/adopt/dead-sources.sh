# Disables APT sources of the replaced scripts whose directory is missing, because they make every apt-get update fail.
# $1 is `look` (exits with 1 if there is such a source) or `mend` (disables them).
for list in /etc/apt/sources.list.d/offline-*.list; do
  folder=$(sed -n 's|^deb .*file:\([^ ]*\).*|\1|p' "$list" 2>/dev/null | head -n 1)
  [ -n "$folder" ] && [ ! -d "$folder" ] || continue
  [ "$1" = mend ] && mv "$list" "$list.disabled" || exit 1
done
