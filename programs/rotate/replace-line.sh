# Replaces the line that begins with PREFIX, and nothing else. The new line comes from a file, because it is secret.
# The first FILE must have such a line. The others may be missing.
# usage: check|apply LINE-FILE PREFIX FILE...
set -eu
verb=$1 line_file=$2 prefix=$3
shift 3

replaced() {
  awk -v file="$line_file" -v prefix="$prefix" '
    BEGIN { getline line <file }
    index($0, prefix) == 1 { $0 = line; found = 1 }
    { print }
    END { exit !found }' "$1"
}

if ! replaced "$1" >/dev/null; then
  echo "$1 has no line that begins with $prefix" >&2
  exit 2
fi
for path; do
  if [ ! -e "$path" ] || replaced "$path" | cmp -s - "$path"; then continue; fi
  [ "$verb" = apply ] || exit 1
  cp -p "$path" "$path.new"
  replaced "$path" >"$path.new"
  sync "$path.new"
  mv "$path.new" "$path"
  sync "${path%/*}"
done
