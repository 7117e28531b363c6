# Prints the paths of the archived files of the audit log, oldest first.
# usage: AUDIT-FILE
for file in "$1".until-*Z; do
  # A numbered backup is older than the file of the same name.
  ls -dv "$file".~*~ 2>/dev/null
  [ ! -e "$file" ] || echo "$file"
done
