# Prints the names of the stored revisions, and then the first two lines of the newest ones as NAME:LINE.
# usage: DIRECTORY COUNT
set -eu
[ -d "$1" ] || exit 0
cd "$1"
names=$(find . -maxdepth 1 -name '[0-9]*[0-9]' -printf '%f\n' | sort -n)
echo "$names"
echo "$names" | tail -n "$2" | xargs -r grep -aH -m 2 '' || [ $? = 123 ]
