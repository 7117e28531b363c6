# Package lists of the replaced scripts whose folder is gone make every apt-get update fail. $1: look (exit 1 if there is one) or mend.
for list in /etc/apt/sources.list.d/offline-*.list; do
  folder=$(sed -n 's|^deb .*file:\([^ ]*\).*|\1|p' "$list" 2>/dev/null | head -n 1)
  [ -n "$folder" ] && [ ! -d "$folder" ] || continue
  [ "$1" = mend ] && mv "$list" "$list.disabled" || exit 1
done
