# Prints files with their modes and owners. usage: MOST-BYTES FILE...
limit=$1; shift; seen=
for file in "$@"; do
  shift
  if [ ! -e "$file" ]; then seen=$seen-
  elif [ ! -f "$file" ]; then printf '%s' "$file"; exit @noFile@
  else seen=$seen+; set -- "$@" "$file"; fi
done
echo "$seen"
[ $# -gt 0 ] || exit 0
facts=$(stat -L -c '%a %U %G %s' -- "$@") || exit 1
sum=0
while read -r mode owner group size; do sum=$((sum + size)); done <<END
$facts
END
if [ "$sum" -gt "$limit" ]; then printf '%s' "$*"; exit @tooLong@; fi
printf '%s\n' "$facts"
exec cat -- "$@"
